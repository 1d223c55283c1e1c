package org.ftqueue.it.source;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;

/**
 * Makes a slice of each package, but only one of a published package and the internals that implement it.
 *
 * @param client the package {@code client} and its internals
 */
record PackageSlices(List<String> client) implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        String name = type.getPackageName();
        if (!name.startsWith("org.ftqueue.")) {
            return SliceIdentifier.ignore();
        }
        return SliceIdentifier.of(client.contains(name) ? "client" : name.replace(".internal.tls", ".tls"));
    }

    @Override
    public String getDescription() {
        return "packages";
    }
}
