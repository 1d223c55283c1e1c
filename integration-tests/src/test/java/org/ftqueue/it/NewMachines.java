package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.it.process.Distribution;

/** Runs commands on three new Debian machines with systemd, which have nothing of this one. Needs root and the network. */
public final class NewMachines {
    /** Installs the package on all machines. */
    private static final String PACKAGES = """
            for node in n2 n3; do
              scp ./*.deb $node:
              ssh $node apt install ./*.deb
            done
            apt install ./*.deb
            """;

    static final Path SCRIPTS =
            Path.of("src/test/resources/org/ftqueue/it/install").toAbsolutePath();

    private static final int LONGEST_MINUTES = 20;

    private NewMachines() {}

    /** Returns the commands that install the manual's cluster, and make it the current context. */
    public static String install() throws IOException {
        return PACKAGES + PageBlocks.with("operating/installing.md", "bash", "ftq init") + "ftq use prod\n";
    }

    /** Runs the commands on n1, whose home directory has this package. Returns their output. */
    public static List<String> run(Path directory, Path debianPackage, String commands)
            throws IOException, InterruptedException {
        succeed(
                SCRIPTS.resolve("new-root.sh").toString(),
                directory.resolve("root").toString());
        return succeed(
                "unshare",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                SCRIPTS.resolve("new-machines.sh").toString(),
                directory.toString(),
                debianPackage.toString(),
                commands);
    }

    /** Returns the Debian package of this build. */
    public static Path debianPackage() throws IOException {
        try (Stream<Path> files =
                Files.list(Distribution.ofSystemProperty().home().getParent())) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Runs a program on this machine, and returns its output. Fails unless it exits with code 0. */
    public static List<String> succeed(String... command) throws IOException, InterruptedException {
        Path printed = Files.createTempFile("ftq-install-", ".txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        boolean ended = process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES);
        process.destroyForcibly();
        String output = new String(Files.readAllBytes(printed), StandardCharsets.UTF_8);
        Files.delete(printed);
        assertThat(ended).as(output).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output.lines().toList();
    }
}
