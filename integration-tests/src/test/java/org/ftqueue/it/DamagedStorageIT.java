package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.release.JsonNames;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that was killed, and then its log was damaged or cut: it refuses to start or goes on, and {@code ftq log} says so
 * before. {@code StorageVerifierTest} damages thousands of bytes.
 */
@Tag("release")
class DamagedStorageIT {
    private static final int ITEMS = 20;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onThreeNodes();

    @TempDir
    Path home;

    private TestCluster cluster;
    private NodeId node;
    private Path data;
    private InProcessFtq ftq;

    @BeforeEach
    void killAFollowerThatHasEverything() {
        cluster = SCENARIO.cluster();
        ftq = new InProcessFtq(UserEnvironment.at(home));
        RecordingClient client = SCENARIO.recordingClient();
        client.perform(new Operation.Create("stored")).join();
        for (int i = 0; i < ITEMS; i++) {
            client.perform(new Operation.Push(1, List.of(client.nextValue()))).join();
        }
        node = cluster.followers().get(0);
        cluster.awaitCaughtUp(node);
        data = cluster.directory().resolve("data").resolve(node.value());
    }

    @Test
    void damageIsRefusedAndATornEntryIsNot() throws IOException {
        assertRefused(ftq.run("log", "verify", data.toString()), "another process uses " + data + "; stop it first");
        assertRefused(repair("--yes"), "another process uses " + data + "; stop it first");
        cluster.kill(node);
        assertThat(ftq.run("log", "verify", data.toString()).out())
                .startsWith("node\t" + node + " of cluster it, incarnation 1\nvote\tterm ")
                .contains("\nlog\tentries 0 to ");
        Path log = newestSegment();
        long position = positionOfTheLastEntry();

        flip(log, position + 12);
        String damage = log + " is damaged at byte " + position + ": ";
        assertRefused(ftq.run("log", "verify", data.toString()), damage);
        assertRefused(ftq.run("log", "dump", data.toString(), "--count", "1000"), damage);
        FtqCommand.Ended refused = FtqCommand.in(UserEnvironment.at(home))
                .run("node", "start", "--config", cluster.directory() + "/cluster.yaml", "--id", node.value());
        assertRefused(refused, damage);
        assertThat(refused.err())
                .contains("; restore that file, or start " + node + " on an empty directory with --join");
        flip(log, position + 12);

        Path vote = log.resolveSibling("raft-meta");
        flip(vote, 3);
        assertRefused(
                ftq.run("log", "verify", data.toString()),
                vote + " is damaged at byte 0: the term and vote are not this node's latest");
        assertRefused(repair("--yes"), "cutting the tail of the log would not repair this: " + vote);
        flip(vote, 3);

        // Without the mark, nothing shows that the entry was fsynced.
        Files.deleteIfExists(mark());
        cut(log, position + 30);
        String torn = log + " ends at byte " + position + " with ";
        FtqCommand.Ended verified = ftq.run("log", "verify", data.toString());
        assertThat(verified.code()).as(verified.err()).isZero();
        assertThat(verified.out()).contains("unfinished\t" + torn);
        assertThat(repair().out()).isEqualTo("no\n");
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
        assertThat(Files.readString(cluster.directory().resolve(node + ".log")))
                .contains("node " + node + " was not shut down cleanly: " + torn)
                .contains(" bytes of an entry that was being written; cleaned up");
        SCENARIO.conclude();
    }

    @Test
    void anAppliedEntryThatTheDiskLostIsDroppedOnlyByAConfirmedRepair() throws IOException {
        long applied = cluster.status(node).orElseThrow().appliedIndex();
        Path mark = mark();
        Awaitility.await("the mark to follow")
                .ignoreExceptions()
                .until(() -> Long.parseLong(Files.readString(mark).split(" ")[0]) >= applied);
        cluster.kill(node);
        Path log = newestSegment();
        long position = Long.parseLong(lastField(
                ftq.run("log", "dump", data.toString(), "--from", "" + applied, "--count", "1", "-o", "csv")));
        cut(log, position + 30);
        byte[] damaged = Files.readAllBytes(log);
        assertRefused(ftq.run("log", "verify", data.toString()), "'ftq log repair " + data + "'");
        assertThat(ftq.run("recover", data.toString(), "-o", "json").out())
                .contains("has a damaged tail, at byte " + position + " of " + log);

        FtqCommand.Ended unconfirmed = repair();
        assertThat(unconfirmed.code()).as(unconfirmed.err()).isEqualTo(2);
        assertThat(unconfirmed.err())
                .contains("the disk has lost acknowledged data", "Risk: ", "add --yes")
                .contains("cut " + log + " at byte " + position + " and drop entr");
        assertThat(log).hasBinaryContent(damaged);

        Path copy = data.resolve("before-repair-1").resolve(log.getFileName());
        assertThat(repair("--yes", "-o", "json").out())
                .startsWith("{\"repaired\":true,\"file\":\"" + log + "\",\"position\":" + position + ",")
                .contains("\"firstEntry\":" + applied + ",", "\"committed\":true,\"copy\":\"" + copy + "\"}");
        assertThat(copy).hasBinaryContent(damaged);
        assertThat(repair("-o", "csv").out())
                .isEqualTo("repaired,file,position,bytes,firstEntry,lastEntry,committed,copy\r\nfalse,,,,,,,\r\n");
        assertThat(repair("-o", "table").err()).contains("The node starts without a repair");
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
        SCENARIO.conclude();
    }

    private FtqCommand.Ended repair(String... options) throws IOException {
        return ftq.run(Stream.concat(Stream.of("log", "repair", data.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private Path mark() throws IOException {
        return newestSegment().getParent().resolveSibling("applied");
    }

    private static String lastField(FtqCommand.Ended csv) {
        return csv.out().substring(csv.out().lastIndexOf(',') + 1).strip();
    }

    /** As CSV tells it, whose last column it is. */
    private long positionOfTheLastEntry() throws IOException {
        FtqCommand.Ended csv = ftq.run("log", "dump", data.toString(), "--count", "1000", "-o", "csv");
        assertThat(csv.out()).startsWith("index,term,kind,requests,bytes,what,file,position\r\n");
        String json = ftq.run("log", "dump", data.toString(), "-o", "json").out();
        assertThat(json).contains("\"what\":\"push id 1: 1 item\"").contains("\"contents\":[{\"id\":\"");
        JsonNames.check("log dump", json);
        return Long.parseLong(lastField(csv));
    }

    private Path newestSegment() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static void flip(Path file, long position) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(position);
            int value = bytes.read();
            bytes.seek(position);
            bytes.write(value ^ 1);
        }
    }

    private static void cut(Path file, long length) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(length);
        }
    }

    private static void assertRefused(FtqCommand.Ended ended, String why) {
        assertThat(ended.code()).as(ended.out() + ended.err()).isEqualTo(7);
        assertThat(ended.err().lines()).hasSize(1);
        assertThat(ended.err()).contains(why);
    }
}
