package org.ftqueue.it.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;

/** A distribution of its own for a test that changes it, with links to the jars of the one that is tested. */
public final class LinkedDistribution {
    private LinkedDistribution() {}

    /** @param wanted says of the name of a jar whether it is there */
    public static Distribution in(Path home, Predicate<String> wanted) throws IOException {
        Distribution whole = Distribution.ofSystemProperty();
        for (String part : List.of("bin", "conf")) {
            FileTree.copy(whole.home().resolve(part), home.resolve(part));
        }
        Files.createDirectory(home.resolve("lib"));
        for (Path jar : whole.jars("")) {
            if (wanted.test(jar.getFileName().toString())) {
                Files.createSymbolicLink(home.resolve("lib").resolve(jar.getFileName()), jar);
            }
        }
        return new Distribution(home);
    }
}
