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
@Tag("release")
@Tag("packages")
class InstalledPackageIT {
    private static final String PAGE = "operating/installing.md";
    private static final String PACKAGES = "reference/packages.md";

    /** Debian resolves a machine's own name in this way. */
    private static final String ONE_MACHINE = """
            echo 127.0.1.1 a.example >> /etc/hosts
            ssh() { "${@:3}"; }
            apt install ./*.deb
            """;

    private static final String AFTER_UPGRADE = """
            ftq queue pop shop.mail --context shop.context --deadline 1m
            test $(stat -c %U:%a /etc/ftqueue/certs/n1.pem) = ftqueue:600
            cmp /etc/ftqueue/certs/n1.pem prod/certs/n1.pem
            ls /srv/backups/prod-*.ftqb
            """;

    /** Removing left the data, and purging leaves it too, with the certificate. */
    private static final String AFTER_REMOVAL = """
            test ! -e /usr/share/ftqueue
            apt purge ftqueue
            test -f /var/lib/ftqueue/n1/node.json
            test -f /etc/ftqueue/certs/n1.pem
            test -f /etc/ftqueue/installed.txt
            test ! -e /etc/ftqueue/jvm.options
            """;

    /** The machine has also lost its user and its data. */
    private static final String FROM_TAR_FILE = """
            rm -r /var/lib/ftqueue
            userdel ftqueue
            mkdir /opt/queue
            tar -xf ftqueue-*.tar.gz -C /opt/queue --strip-components 1 --no-same-owner
            /opt/queue/bin/ftq node install prod/n1.bundle --backups /tmp/backups || echo "refused with $?"
            perl -MIO::Socket -e '$^F = 9; $port = IO::Socket::INET->new(LocalPort => 7301, Listen => 1, ReuseAddr => 1) or die; exec @ARGV' \\
              /opt/queue/bin/ftq node install prod/n1.bundle || true
            /opt/queue/bin/ftq node install prod/n1.bundle
            test ! -e /var/lib/ftqueue/n1/node.json
            """;

    /** A node that is stopped is told of, and when it is back no more. */
    private static final String ALERT = """
            alerts() { promtool query instant http://localhost:9090 'ALERTS{alertstate="firing", instance=~"b.example:.*"}'; }
            until promtool query instant http://localhost:9090 'count(ftqueue_ready) == 3' | grep -q .; do sleep 1; done
            ssh n2 systemctl stop ftq@n2
            until alerts | grep FtqueueNodeDown; do sleep 1; done
            ssh n2 systemctl start ftq@n2
            while alerts | grep -q .; do sleep 1; done
            """;

    /** The third machine stands for the fourth too. */
    private static final String NEW_MACHINE = """
            ssh n3 'systemctl disable --now ftq@n3; rm -r /var/lib/ftqueue/n3 /etc/ftqueue/{certs/*,cluster.yaml,installed.txt}'
            """;

    @TempDir
    private Path directory;

    /** On this machine as it is, with a stand-in for systemd that goes by the installed unit. */
    @Test
    void everyCommandOfThePageWorks() throws Exception {
        assumeTrue(isPossible("dpkg", "--version"), "this is no Debian");

        String commands = String.join(
                        "",
                        block(PAGE, "queue list"),
                        block(PAGE, "invite shop"),
                        block(PAGE, "--backups"),
                        block(PAGE, "so on"))
                .replace(",b.example,c.example", "")
                .replaceAll("(?m)^ssh [bc].*", "");

        List<String> output = NewMachines.succeed(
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
                ONE_MACHINE
                        + commands
                        + block(PACKAGES, "--reinstall")
                        + AFTER_UPGRADE
                        + block(PACKAGES, "apt remove")
                        + AFTER_REMOVAL
                        + FROM_TAR_FILE);

        assertThat(output)
                .as("the items that were pushed before and popped after the upgrade")
                .containsSubsequence("hello", "world");
        assertThat(output)
                .contains("refused with 7")
                .anyMatch(line -> line.startsWith("ftq: cannot listen on 0.0.0.0:7301"))
                .anyMatch(line -> line.startsWith("n1 has no data, and founds no cluster."))
                .anyMatch(line -> line.startsWith("ftqueue: no node runs yet."))
                .anyMatch(line -> line.startsWith("ftqueue: /var/lib/ftqueue stays"))
                .anyMatch(line ->
                        line.startsWith("ftqueue: nodes keep running the version that they were started with: n1 "));
    }

    /** On three machines with a Debian that was made for it, and has nothing of this one. */
    @Test
    @Tag("hunt")
    void everyCommandOfThePageWorksOnNewMachines() throws Exception {
        List<String> output = NewMachines.run(
                directory,
                NewMachines.debianPackage(),
                NewMachines.install()
                        + block(PAGE, "invite shop")
                        + block(PAGE, "--backups")
                        + block(PAGE, "so on")
                        + String.join("", PageBlocks.of("operating/backups.md", "bash"))
                        + block("operating/operating.md", "cluster drain")
                        + block(PAGE, "prometheus")
                        + ALERT
                        + NEW_MACHINE
                        + block(PAGE, "cluster replace")
                        + "ftq queue pop shop.mail --context shop.context; ftq cluster members");

        assertThat(output).containsSubsequence("hello", "world");
        assertThat(output).anyMatch(line -> line.matches("n4\t.*\td.example:7201"));
    }

    @Test
    void thePackageNamesTheLicenceOfEveryLibrary() throws Exception {
        Distribution distribution = Distribution.ofSystemProperty();
        String licences = Files.readString(distribution.home().resolve("licences.txt"));
        List<String> own = List.of(
                "ftqueue-client-", "ftqueue-core-", "ftqueue-labs-", "ftqueue-outbox-", "ratis-node-", "shell-");

        assertThat(distribution.jars(""))
                .map(jar -> jar.getFileName().toString())
                .filteredOn(jar -> own.stream().noneMatch(jar::startsWith))
                .isNotEmpty()
                .allSatisfy(jar -> assertThat(licences).containsPattern("(?m)^\\Q" + jar + "\\E: \\S"));
    }

    private static String block(String page, String text) throws IOException {
        return PageBlocks.with(page, "bash", text);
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
