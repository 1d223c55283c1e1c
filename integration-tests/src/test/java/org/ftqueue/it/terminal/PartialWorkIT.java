package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A command of several requests says at a signal or an error how far it came, and its advice completes the work. */
@Tag("release")
class PartialWorkIT {
    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.PROCESSES);

    private static final int RECORDS = 40_000;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void endProcesses() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void aPushThatWaitsForItsInputNamesTheNextLineAndStoresNoPartOfIt() throws Exception {
        done("queue create piped");
        Process push = start("queue push piped --file -");
        push.getOutputStream().write(Item.of("a\nb\nc\nhal"));
        push.getOutputStream().flush();
        awaitItems("piped");

        assertThat(signalled(push))
                .endsWith("ftq: interrupted\nftq: 3 items were pushed before; continue with --from-line 4\n");
        assertThat(done("queue pop piped --count 9")).isEqualTo("a\nb\nc\n");
    }

    @Test
    void aPipeThatEndsWithinJsonStopsThereAndOtherLastLinesNeedNoEnd() {
        done("queue create cut");
        Ended cut = DESK.ftq().reading("{\"n\":1}\n{\"n\":2,\"amount\":12").shell("cat | ftq queue push cut --file -");
        assertThat(cut.code()).isEqualTo(2);
        assertThat(cut.err())
                .contains("line 2: is only a part", "1 item was pushed before; continue with --from-line 2");
        assertThat(DESK.ftq().reading("a\nb").shell("cat | ftq queue push cut --file -"))
                .isEqualTo(new Ended(0, "", ""));
        assertThat(done("queue pop cut --count 9")).isEqualTo("{\"n\":1}\na\nb\n");
    }

    @Test
    void anImportGoesOnAfterASignalAndAnExportSaysThatItIsIncomplete() throws Exception {
        String command = importInto("signalled");
        Process load = start(command);
        awaitItems("signalled");
        String said = signalled(load);
        follow(said, command);
        assertComplete("signalled");

        Process export = start("queue export signalled");
        assertThat(export.getInputStream().read()).isEqualTo('{');
        assertThat(signalled(export)).contains("the output is incomplete");
    }

    @Test
    @Tag("hunt")
    void anImportGoesOnAfterAnUnknownOutcome() throws Exception {
        String command = importInto("unknown");
        List<NodeId> followers = DESK.cluster().followers();
        Process load = start(command);
        awaitItems("unknown");
        followers.forEach(DESK.cluster()::pause);
        String said = signalled(load);
        DESK.cluster().heal();
        follow(said, command);
        assertComplete("unknown");
    }

    @Test
    void anImportWithAKeyGoesOnAfterItAndTheLeaderWereKilled() throws Exception {
        String command = importInto("killed") + " --key k";
        Process load = start(command);
        awaitItems("killed");
        load.destroyForcibly().waitFor();
        DESK.cluster().kill(DESK.cluster().awaitLeader());
        assertThat(Integer.parseInt(done(command).strip())).isBetween(1, RECORDS - 1);
        assertComplete("killed");
    }

    @Test
    void aMoveNamesTheCountThatIsLeft() throws IOException {
        Path file = Files.writeString(DESK.home().resolve("lines"), "x\n".repeat(25_000));
        DESK.inProcess()
                .done(
                        "-e",
                        "queue create a; queue create b; queue set b --max-items 12000; queue push a --file " + file);
        assertThat(run("queue move a b --count 24000").err())
                .contains("10000 items were moved before; continue with --count 14000");
    }

    @Test
    void leasesAreSettledFromTheOneThatASignalNames() throws Exception {
        done("queue create leases");
        done("queue push leases" + " x".repeat(1_000));
        List<String> leases = done("queue take leases --count 1000 --lease 1h")
                .lines()
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
        // Beside a lost lease, each one gets a request of its own.
        done("queue ack leases " + leases.get(999));
        Process release = start("queue release leases " + String.join(" ", leases));
        awaitItems("leases");
        Matcher said = Pattern.compile("the ([0-9]+) before were settled; continue with the leases from (\\S+) on")
                .matcher(signalled(release));
        assertThat(said.find()).isTrue();
        assertThat(said.group(2)).isEqualTo(leases.get(Integer.parseInt(said.group(1))));
    }

    /** Whether a request was in doubt depends on the moment; either advice must work. */
    private static void follow(String said, String command) {
        assertThat(said).contains("of " + RECORDS + " records are stored, and the next is in line");
        int safe = said.indexOf("safe: ");
        if (safe >= 0) {
            Ended again = DESK.ftq().shell(said.substring(safe + "safe: ".length()));
            assertThat(again.code()).as(again.err()).isZero();
        } else {
            done(command + " " + said.substring(said.indexOf("--skip")).strip());
        }
    }

    private static String importInto(String queue) throws IOException {
        done("queue create " + queue);
        String rows = IntStream.range(0, RECORDS)
                .mapToObj(i -> i + ",t" + i % 7 + "\n")
                .collect(Collectors.joining());
        return "queue import " + queue + " "
                + Files.writeString(DESK.home().resolve("jobs.csv"), "item,group\n" + rows);
    }

    private static void assertComplete(String queue) {
        assertThat(done("queue items " + queue)
                        .lines()
                        .map(line -> Integer.valueOf(line.substring(line.lastIndexOf('\t') + 1)))
                        .toList())
                .isEqualTo(IntStream.range(0, RECORDS).boxed().toList());
    }

    private Process start(String line) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of(DESK.ftq().program().toString()), Stream.of(line.split(" ")))
                        .toList());
        DESK.environment().applyTo(builder.environment());
        Process process =
                builder.redirectError(DESK.home().resolve("said").toFile()).start();
        started.add(process);
        return process;
    }

    /** Sends SIGTERM, leaves the streams open, and returns standard error. */
    private static String signalled(Process process) throws IOException, InterruptedException {
        process.toHandle().destroy();
        assertThat(process.waitFor(Waits.SECONDS, TimeUnit.SECONDS)).isTrue();
        return Files.readString(DESK.home().resolve("said"));
    }

    /** Its reads share the log with the requests of the command, so it returns within a few of them. */
    private static void awaitItems(String queue) {
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            var size = new QueueCommand.Query.Size(QueueRef.of(Label.of(queue)));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> client.query(ManagementOps.SIZE, size).join() > 0);
        }
    }

    private static Ended run(String line) {
        return DESK.inProcess().run(line.split(" "));
    }

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }
}
