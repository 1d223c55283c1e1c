package org.ftqueue.shell.command.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;

/** Runs scripts with programs on a local cluster whose nodes do not run. */
final class ProgramScripts {
    final Path beside;
    final Path cluster;
    final Path temporary;
    final TestEnvironment world;

    ProgramScripts(Path directory) throws IOException {
        Path root = directory.toRealPath();
        beside = Files.createDirectory(root.resolve("tests"));
        temporary = Files.createDirectory(root.resolve("tmp"));
        cluster = root.resolve("cluster");
        new NewCluster("local", 3).writeTo(LocalDirectory.create(cluster));
        Files.createFile(cluster.resolve(ClusterChoice.FOUNDED_FILE));
        world = new TestEnvironment(root.resolve("state"))
                .variable("PATH", System.getenv("PATH"))
                .variable("TMPDIR", temporary.toString());
    }

    /** Writes a file beside the script, and returns its path. */
    String write(String name, String... lines) throws IOException {
        return Files.write(beside.resolve(name), List.of(lines)).toString();
    }

    /** Runs these lines as a script, and returns its exit code. */
    int run(String... lines) throws IOException {
        return world.run("--dir", cluster.toString(), "-f", write("test.ftq", lines));
    }
}
