package org.ftqueue.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Reads the versions of FTQueue's libraries. They use each other's internal classes, so a program needs all of them in one version.
 *
 * <p>Each version is in the {@code pom.properties} that Maven puts into a jar, and that a fat jar keeps. The build copies this class
 * into the package of each other library, so that the check also works beside an older client. Thread-safe.
 */
public final class LibraryVersions {
    private static final String CLIENT = "ftqueue-client";
    private static final List<String> OTHERS =
            List.of("ftqueue-outbox", "ftqueue-spring-boot-starter", "ftqueue-test", "ftqueue-core");

    private static volatile boolean checked;

    private LibraryVersions() {}

    /** Returns the version of the client, which is also that of a node; empty in a fat jar that leaves out {@code META-INF/maven}. */
    public static Optional<String> ofClient() {
        return of(LibraryVersions.class.getClassLoader(), CLIENT);
    }

    /** Throws {@link IllegalStateException} if the class path has libraries of different versions. Reads them only until it has passed. */
    public static void requireOne() {
        if (!checked) {
            requireOne(LibraryVersions.class.getClassLoader());
            checked = true;
        }
    }

    static void requireOne(ClassLoader loader) {
        Optional<String> client = of(loader, CLIENT);
        for (String other : OTHERS) {
            Optional<String> version = of(loader, other);
            if (client.isPresent() && version.isPresent() && !version.equals(client)) {
                throw new IllegalStateException(
                        CLIENT + " has version " + client.get() + ", but " + other + " has version " + version.get()
                                + "; give all dependencies of the group org.ftqueue the same version");
            }
        }
    }

    private static Optional<String> of(ClassLoader loader, String artifact) {
        try (InputStream in =
                loader.getResourceAsStream("META-INF/maven/org.ftqueue/" + artifact + "/pom.properties")) {
            if (in == null) {
                return Optional.empty();
            }
            Properties properties = new Properties();
            properties.load(in);
            return Optional.ofNullable(properties.getProperty("version"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the version of " + artifact, e);
        }
    }
}
