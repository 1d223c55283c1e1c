package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.node.DataCentreNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What every earlier release has left opens, and everything is in it: each question about its files has the answer that the
 * release itself gave.
 */
@Tag("data")
class EarlierReleasesIT extends RecordedAnswers {
    private static final Pattern NUMBER = Pattern.compile("\\d[\\d.,]*");
    private static final String HALT_FILE = "halted/data/n1/halt.txt";
    private static final Pattern ADVISED_INDEX = Pattern.compile("--before (\\d+)");
    private static final Pattern VALID_SERIAL_NUMBER = Pattern.compile("(?m)revoke-certificate .*\\b([0-9a-f]+)$");

    static Stream<Path> releasesWithHaltFile() {
        return releasesWith("halted.txt");
    }

    static Stream<Path> releasesWithIssuedFile() {
        return releasesWith("certificates.txt");
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterGoesOnAtItsLevel(Path release, String cluster) throws IOException {
        unpack(release);
        startCluster(cluster);
        assertSameDigests(release, cluster);
        // The questions need the records of items, and a worker needs the newest level. RaisedReleasesIT
        // asks them.
        if (levelOf(release).isAtLeast(Level.THIRD) && !cluster.equals("checkpoints")) {
            repeat(release, cluster, cluster);
        }
        assertThat(level(cluster)).isEqualTo(levelOf(release).number());
    }

    /** The release halted at a push. This version has no bug there, so it applies the entry. */
    @ParameterizedTest
    @MethodSource("releasesWithHaltFile")
    void aHaltedNodeGetsPastItsEntryAndDeletesTheHaltFile(Path release) throws IOException {
        unpack(release);
        assertThat(files.resolve(HALT_FILE)).exists();

        startCluster("halted");

        assertThat(popAllJobs("halted")).containsExactly("first", "second", "unconfirmed");
        assertThat(files.resolve(HALT_FILE)).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource("releasesWithHaltFile")
    void aHaltedNodeIsRecoveredAsItsHaltFileAdvises(Path release) throws IOException {
        unpack(release);
        readdress("halted");
        String report = Files.readString(files.resolve(HALT_FILE));
        String index = matches(ADVISED_INDEX, report).get(0);
        String recover = "recover " + quoted("halted/data/n1");

        assertThat(run("halted", recover).err()).contains("n1 has halted at entry " + index + ";");
        // This is the only doubt, since the file proves that the leader has not answered.
        assertThat(run("halted", recover + " --before " + index).err())
                .contains(
                        "entry " + index + ": push 'jobs': 1 item",
                        "may be lost, because this version applies entry " + index + " without an error. ");
        repeat(release, "halted", "halted");

        assertThat(files.resolve("halted/data/n1/before-recovery-1/halt.txt")).hasContent(report);
        restartNode("halted");
        assertThat(run("halted", "queue pop jobs").err())
                .as("confirmed requests may be lost")
                .contains("paused");
        succeed("halted", "queue resume --all");
        assertThat(popAllJobs("halted")).containsExactly("first", "second");
    }

    private List<String> popAllJobs(String directory) {
        return ftq.done("--dir", files.resolve(directory).toString(), "queue", "pop", "jobs", "--count", "10")
                .lines()
                .toList();
    }

    /** The release has renewed two certificates. Its issued.txt has all those of 'listed'; the first of 'found' came from a copy of the CA. */
    @ParameterizedTest
    @MethodSource("releasesWithIssuedFile")
    void theListOfIssuedCertificatesIsReadAndContinued(Path release) throws IOException {
        unpack(release);
        startCluster("secured");
        Path list = files.resolve("secured/certs/issued.txt");
        List<String> recorded = Files.readAllLines(release.resolve("certificates.txt"));
        assertThat(recorded).hasSize(2);

        for (String line : recorded) {
            String[] fields = line.split(" ", 2);
            String client = fields[0];
            String earlierSerialNumber = fields[1];
            revokeNaming(client, earlierSerialNumber);

            String before = Files.readString(list);
            Path certificate = list.resolveSibling(client + ".pem");
            ftq.done("cert", "renew", certificate.toString(), "--dir=" + list.getParent());

            String renewed = revokeNaming(client, earlierSerialNumber);
            String after = Files.readString(list);
            assertThat(after).startsWith(before);
            assertThat(after.substring(before.length()))
                    .matches("issued\t" + renewed + "\t[^\t]+\tclient " + client + "\n");
        }
    }

    /** Revokes a client's certificate, checks that exactly one other is named as valid, and returns the revoked serial number. */
    private String revokeNaming(String client, String validSerialNumber) {
        FtqCommand.Ended revoked =
                run("secured", "access revoke-certificate " + quoted("secured/certs/" + client + ".pem"));
        assertThat(revoked.code()).as(revoked.err()).isZero();
        assertThat(matches(VALID_SERIAL_NUMBER, revoked.err()))
                .as(revoked.err())
                .containsExactly(validSerialNumber);
        assertThat(revoked.err().contains("may be incomplete"))
                .as("warns of unlisted certificates of %s: %s", client, revoked.err())
                .isEqualTo(client.equals("found"));
        return String.valueOf(Json.object(revoked.out()).get("serialNumber"));
    }

    /** Returns the first group of each match. */
    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void filesOfAllKindsAreRead(Path release) throws IOException {
        unpack(release);
        List<List<String>> report = figures("clocks/report.md");
        repeat(release, "files", ".");
        assertThat(figures("clocks/report.md")).containsSubsequence(report);
        succeed("causal", "causal diagram --out " + quoted("run.html") + " --shiviz " + quoted("run.shiviz"));
        assertThat(figures("run.shiviz")).isEqualTo(figures("causal/run.shiviz"));
    }

    /** The numbers of each line that has some. */
    private List<List<String>> figures(String report) throws IOException {
        return Files.readAllLines(files.resolve(report)).stream()
                .map(line ->
                        NUMBER.matcher(line).results().map(MatchResult::group).toList())
                .filter(numbers -> !numbers.isEmpty())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void dataCentresShowWhatTheyHadShown(Path release) throws IOException {
        unpack(release);
        ConfigPorts.renew(files.resolve("causal/causal.yaml"));
        CausalConfig run = CausalConfigFile.read(files.resolve("causal/causal.yaml"));
        for (DataCentreConfig dataCentre : run.dataCentres()) {
            Path own = files.resolve("causal/" + dataCentre.id());
            ends.push(DataCentreNode.start(run, dataCentre.id(), own, true, line -> {})::close);
        }
        repeat(release, "causal", "causal");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aGroupBeginsWithItsFile(Path release) throws IOException {
        unpack(release);
        ConfigPorts.renew(files.resolve("group/group.yaml"));
        start("group", "sequencer local", "--members 1");
        succeed("group", "queue create jobs");
    }
}
