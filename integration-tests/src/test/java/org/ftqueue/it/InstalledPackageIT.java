package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package does what the page about installing says, by the very commands that stand there. */
@NeedsRoot
class InstalledPackageIT {
    private static final Path SCRIPTS =
            Path.of("src/test/resources/org/ftqueue/it/install").toAbsolutePath();
    private static final int LONGEST_MINUTES = 20;

    /** Removing left the data, and purging leaves nothing. */
    private static final String AFTERWARDS = """
            test -d /var/lib/ftqueue/n1
            test -f /etc/ftqueue/cluster.yaml
            test ! -e /usr/share/ftqueue
            apt purge ftqueue
            test ! -e /var/lib/ftqueue
            test ! -e /etc/ftqueue
            """;

    private static final String ON_ALL = """
            for node in n2 n3; do
              scp ./*.deb $node:
              ssh $node apt install ./*.deb
            done
            apt install ./*.deb
            cp cluster.yaml /etc/ftqueue
            """;

    /** A node that is stopped is told of, and when it is back no more. */
    private static final String ALERT = """
            alerts() { promtool query instant http://localhost:9090 'ALERTS{alertstate="firing", instance=~"192.168.1.12:.*"}'; }
            ssh n2 systemctl stop ftq@n2
            until alerts | grep FtqueueNodeDown; do sleep 1; done
            ssh n2 systemctl start ftq@n2
            while alerts | grep -q .; do sleep 1; done
            """;

    @TempDir
    private Path directory;

    /** On this machine as it is, with a stand-in for systemd that goes by the installed unit. */
    @Test
    void everyCommandOfThePageWorks() throws Exception {
        assumeTrue(isPossible("dpkg", "--version"), "this is no Debian");

        assertThatThePageIsRight(run(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                SCRIPTS.resolve("clean-root.sh").toString(),
                directory.toString(),
                debianPackage().toString(),
                SCRIPTS.resolve("systemctl").toString(),
                commands("sh") + AFTERWARDS));
    }

    /** On three machines with a Debian that was made for it, and has nothing of this one. */
    @Test
    @Tag("full")
    void everyCommandOfThePageWorksOnNewMachines() throws Exception {
        run(SCRIPTS.resolve("new-root.sh").toString(), directory.resolve("root").toString());

        List<String> output = run(
                "unshare",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                SCRIPTS.resolve("new-machines.sh").toString(),
                directory.toString(),
                debianPackage().toString(),
                PageBlocks.of("operating/operating.md", "yaml").get(0),
                commands("sh") + AFTERWARDS + ON_ALL + commands("bash") + ALERT);

        assertThatThePageIsRight(output);
        assertThat(output)
                .filteredOn(line -> line.matches("n[123]\t(leader|follower)\trunning\t.*"))
                .hasSize(3);
    }

    private static void assertThatThePageIsRight(List<String> output) {
        assertThat(output)
                .as("the items that were pushed before and popped after the upgrade")
                .containsSubsequence("1", "hello", "world");
        assertThat(output)
                .anyMatch(line -> line.startsWith("ftqueue: no node runs yet."))
                .anyMatch(line ->
                        line.startsWith("ftqueue: nodes keep running the version that they were started with: n1 "));
    }

    @Test
    void thePackageNamesTheLicenceOfEveryLibrary() throws Exception {
        Distribution distribution = Distribution.ofSystemProperty();
        String licences = Files.readString(distribution.home().resolve("licences.txt"));
        List<String> own = List.of("ftqueue-client-", "ftqueue-labs-", "ftqueue-outbox-", "ratis-node-", "shell-");

        assertThat(distribution.jars(""))
                .map(jar -> jar.getFileName().toString())
                .filteredOn(jar -> own.stream().noneMatch(jar::startsWith))
                .isNotEmpty()
                .allSatisfy(jar -> assertThat(licences).containsPattern("(?m)^\\Q" + jar + "\\E: \\S"));
    }

    private static String commands(String language) throws IOException {
        return String.join("", PageBlocks.of("operating/installing.md", language));
    }

    private static Path debianPackage() throws IOException {
        try (Stream<Path> files =
                Files.list(Distribution.ofSystemProperty().home().getParent())) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static boolean isPossible(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException notThere) {
            return false;
        }
    }

    private List<String> run(String... command) throws IOException, InterruptedException {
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
