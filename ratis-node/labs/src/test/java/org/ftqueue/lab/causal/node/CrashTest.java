package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.harness.Waits;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.log.ForwardingLogFile;
import org.ftqueue.lab.causal.log.LogFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections, disks and processes that end at the wrong moment. */
class CrashTest {
    @TempDir
    private Path data;

    @Test
    void aPutWhoseAnswerWasLostIsMadeOnce() throws Exception {
        try (DataCentres run = new DataCentres(data, 1).start(1);
                Relay relay = new Relay(run.address(1))) {
            CausalClient alice = DataCentres.get(CausalClient.connect(relay.address(), "alice", DataCentres.PATIENCE));
            relay.loseNext();
            Write write = run.put(alice, "k", "v");
            run.lines(1).await("retry by client alice: k 1@1 is already written");
            assertThat(write.number()).isEqualTo(1);
            assertThat(run.put(alice, "k", "w").number()).isEqualTo(2);
            alice.close();
        }
    }

    @Test
    void aPutWhoseHomeWentAwayIsUnknownAndEndsBeforeTheNextOperation() throws Exception {
        try (DataCentres run = new DataCentres(data, 1).start(1);
                Relay relay = new Relay(run.address(1))) {
            CausalClient alice =
                    DataCentres.get(CausalClient.connect(relay.address(), "alice", Duration.ofMillis(300)));
            run.put(run.client("bystander", 1), "other", "write");
            relay.refuseNewConnections();
            relay.loseNext();
            CompletableFuture<Write> put = alice.put("k", "v", told -> {});
            run.lines(1).await("applied k 2@1");
            assertThatThrownBy(() -> DataCentres.get(put))
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageContaining("did not answer in 300 ms");
            assertThatThrownBy(() -> DataCentres.get(alice.get("k"))).isInstanceOf(UnavailableException.class);
            alice.close();
        }
    }

    @Test
    void aHomeThatIsNotThereIsUnavailable() throws Exception {
        try (DataCentres run = new DataCentres(data, 1)) {
            assertThatThrownBy(() ->
                            DataCentres.get(CausalClient.connect(run.address(1), "alice", Duration.ofMillis(200))))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("cannot connect to " + run.address(1));
        }
    }

    @Test
    @Timeout(Waits.TEST_SECONDS)
    void aDiskThatIsFullHaltsTheDataCentreAndNothingIsAcknowledged() throws Exception {
        AtomicBoolean full = new AtomicBoolean();
        try (DataCentres run = new DataCentres(data, 2)) {
            DataCentreNode node = run.start(1, file -> filling(file, full));
            run.start(2);
            run.lines(1).await("link to server 2 is up");
            CausalClient alice = run.client("alice", 1);
            run.put(alice, "k", "1");
            full.set(true);
            CompletableFuture<Write> put = alice.put("k", "2", told -> {});
            assertThat(node.awaitStopped()).isEqualTo(DataCentreNode.EXIT_HALTED);
            assertThat(run.lines(1).all())
                    .contains("server 1 halts: its log cannot be written: No space left on device")
                    .noneMatch(line -> line.contains("applied k 2@1"));
            assertThat(run.status(2).figures().applied()).containsEntry(1, 1L);
            assertThat(put).isNotDone();

            run.stop(1);
            run.start(1);
            assertThat(run.lines(1).await("cuts ")).contains(" bytes off the end of ");
            assertThat(DataCentres.get(put).number()).isEqualTo(2);
        }
    }

    /** Writes half of what it is given, once it is full. */
    private static LogFile filling(LogFile file, AtomicBoolean full) {
        return new ForwardingLogFile(file) {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                if (full.get()) {
                    file.write(bytes.slice(0, bytes.remaining() / 2));
                    throw new IOException("No space left on device");
                }
                file.write(bytes);
            }
        };
    }

    /** The event loop would swallow it, and the data centre would look well and do nothing. */
    @Test
    @Timeout(Waits.TEST_SECONDS)
    void whateverGoesWrongInTheEventThreadHaltsTheDataCentre() throws Exception {
        for (Throwable mistake : List.of(new StackOverflowError("deep"), new IllegalArgumentException("odd"))) {
            Path directory = data.resolve(mistake.getMessage());
            try (DataCentres run = new DataCentres(directory, 1)) {
                DataCentreNode node = run.start(1, file -> broken(file, mistake));
                CompletableFuture<Write> put = run.client("alice", 1).put("k", "v", told -> {});
                assertThat(node.awaitStopped()).isEqualTo(DataCentreNode.EXIT_HALTED);
                assertThat(run.lines(1).await("halts")).isEqualTo("server 1 halts: " + mistake);
                assertThat(put).isNotDone();
            }
        }
    }

    /** Fails in a way that no disk should. */
    private static LogFile broken(LogFile file, Throwable mistake) {
        return new ForwardingLogFile(file) {
            @Override
            public void write(ByteBuffer bytes) {
                if (mistake instanceof Error error) {
                    throw error;
                }
                throw (RuntimeException) mistake;
            }
        };
    }

    @Test
    @Timeout(Waits.TEST_SECONDS)
    void aDataCentreThatHasLostItsLogHalts() throws Exception {
        try (DataCentres run = new DataCentres(data, 2).start(1, 2)) {
            run.put(run.client("alice", 1), "k", "v");
            run.awaitApplied(2, 1, 1);
            run.stop(1);
            Files.delete(run.directory(1).resolve("writes.log"));
            run.stop(2);
            DataCentreNode node = run.start(1, file -> file);
            // As many writes as were lost: their number alone would tell nobody.
            run.put(run.client("carol", 1), "k", "other");
            run.start(2);
            assertThat(node.awaitStopped()).isEqualTo(DataCentreNode.EXIT_HALTED);
            assertThat(run.lines(1).await("halts"))
                    .contains("data centre 2 has writes from an earlier log of this data centre");
            assertThat(DataCentres.get(run.client("bob", 2).get("k")))
                    .map(Write::value)
                    .contains("v");
        }
    }

    @Test
    void aDirectoryOrAPortThatIsTakenIsOneLine() throws Exception {
        try (DataCentres run = new DataCentres(data, 2).start(1)) {
            assertThatThrownBy(() -> run.start(1))
                    .isInstanceOf(DataCentreException.class)
                    .hasMessage("the directory " + run.directory(1) + " is in use by another process");
            assertThatThrownBy(() -> DataCentreNode.start(run.config(), 1, run.directory(2), false, line -> {}))
                    .isInstanceOf(DataCentreException.class)
                    .hasMessageContaining(
                            "cannot listen on 127.0.0.1:" + run.address(1).port());
            assertThatThrownBy(() -> DataCentreNode.start(run.config(), 2, run.directory(2), false, line -> {}))
                    .isInstanceOf(DataCentreException.class)
                    .hasMessageContaining("belongs to data centre 1 of the 2 of run test");
            assertThatThrownBy(() -> DataCentreNode.start(run.config(), 3, run.directory(3), false, line -> {}))
                    .isInstanceOf(DataCentreException.class)
                    .hasMessage("there is no data centre 3; there are 1 to 2");
        }
    }
}
