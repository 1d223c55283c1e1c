package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package does what the page about installing says, by the very commands that stand there. */
@NeedsRoot
class InstalledPackageIT {
    /** Removing left the data, and purging leaves it too, with the certificates. */
    private static final String AFTERWARDS = """
            test -d /var/lib/ftqueue/n1
            test -f /etc/ftqueue/cluster.yaml
            test ! -e /usr/share/ftqueue
            mkdir -p /etc/ftqueue/certs
            echo key > /etc/ftqueue/certs/authority.pem
            apt purge ftqueue
            test -f /var/lib/ftqueue/n1/node.json
            test -f /etc/ftqueue/certs/authority.pem
            test ! -e /etc/ftqueue/jvm.options
            rm -r /var/lib/ftqueue /etc/ftqueue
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

        assertThatThePageIsRight(NewMachines.succeed(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                NewMachines.SCRIPTS.resolve("clean-root.sh").toString(),
                directory.toString(),
                NewMachines.debianPackage().toString(),
                NewMachines.SCRIPTS.resolve("systemctl").toString(),
                commands("sh") + AFTERWARDS));
    }

    /** On three machines with a Debian that was made for it, and has nothing of this one. */
    @Test
    @Tag("full")
    void everyCommandOfThePageWorksOnNewMachines() throws Exception {
        List<String> output = NewMachines.run(
                directory,
                NewMachines.debianPackage(),
                commands("sh") + AFTERWARDS + NewMachines.INSTALL + commands("bash") + ALERT);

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
                .anyMatch(line -> line.startsWith("ftqueue: /var/lib/ftqueue stays"))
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
}
