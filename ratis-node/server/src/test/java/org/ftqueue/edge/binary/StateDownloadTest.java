package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.ChunksInMemory;
import org.ftqueue.edge.StateCopies;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A copy is read whole, there is one at a time, and nothing is left of it whichever way it ends. */
@Timeout(Waits.TEST_SECONDS)
class StateDownloadTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final byte[] STATE = new byte[5 * StateCopies.PART_BYTES / 2];

    static {
        new Random(3).nextBytes(STATE);
    }

    @TempDir
    Path directory;

    private final VirtualThread thread = new VirtualThread(new VirtualClock());
    private final CountDownLatch gate = new CountDownLatch(1);
    private final ChunksInMemory chunks = new ChunksInMemory();
    private ChunkList needed = ChunkList.EMPTY;
    private final List<String> audit = new ArrayList<>();
    private StateCopies copies;

    /** A state at index 7 that is written up to its middle until the gate opens. */
    private final class Gated implements ReplicatedStateMachine.Frozen {
        @Override
        public long index() {
            return 7;
        }

        @Override
        public long stampNanos() {
            return 70;
        }

        @Override
        public byte[] contentDigest() {
            return new byte[32];
        }

        @Override
        public ChunkList chunks() {
            return needed;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            out.write(STATE, 0, STATE.length / 2);
            out.flush();
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            out.write(STATE, STATE.length / 2, STATE.length - STATE.length / 2);
        }
    }

    private StateDownload download() {
        if (copies == null) {
            copies = new StateCopies(directory, Gated::new, ChunksInMemory::new);
        }
        return new StateDownload(NODE, copies, thread, audit::add);
    }

    @AfterEach
    void close() {
        gate.countDown();
        copies.close();
    }

    private static StateCopy standing(StateDownload download) {
        return StatusCodec.decodeCopy(((Outcome.Applied) download.ask(7)).reply());
    }

    /** The one before may not be gone yet. */
    private static StateCopy awaitComplete(StateDownload download) {
        Awaitility.await().until(() -> download.ask(7), Outcome.Applied.class::isInstance);
        return Awaitility.await().until(() -> standing(download), StateCopy::complete);
    }

    private static Outcome read(StateDownload download, long offset) throws Exception {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        download.read(offset, answer::complete);
        return answer.get(Waits.SECONDS, TimeUnit.SECONDS);
    }

    private static Reason refusal(Outcome outcome) {
        return ((Outcome.Rejected) outcome).reason();
    }

    @Test
    void aBackupCountsOnlyWhenItsClientHasConfirmedItAlsoAfterTheCopyIsGone() throws Exception {
        gate.countDown();
        StateDownload download = download();
        awaitComplete(download);
        for (int offset = 0; offset < STATE.length; offset += StateCopies.PART_BYTES) {
            read(download, offset);
        }
        download.end();
        assertThat(copies.lastBackupMillis(1_000_000)).isZero();

        assertThat(read(download, STATE.length)).isInstanceOf(Outcome.Applied.class);
        assertThat(copies.lastBackupMillis(1_000_000)).isBetween(1L, 1_000_000L);
        assertThat(audit).containsExactly("backup at index 7 started", "backup at index 7 completed, 655360 bytes");
    }

    @Test
    void theWholeStateComesInPartsAndHasNoName() throws Exception {
        StateDownload download = download();
        Awaitility.await().until(() -> standing(download).bytes(), bytes -> bytes == STATE.length / 2);
        assertThat(standing(download).complete()).isFalse();
        assertThat(refusal(read(download, 0))).isEqualTo(Reason.NO_SUCH_POSITION);
        assertThat(directory).isEmptyDirectory();
        gate.countDown();

        StateCopy copy = awaitComplete(download);
        assertThat(copy.bytes()).isEqualTo(STATE.length);
        assertThat(copy.index()).isEqualTo(7);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part = {1}; part.length > 0; ) {
            part = ((Outcome.Applied) read(download, all.size())).reply();
            assertThat(part).hasSizeLessThanOrEqualTo(StateCopies.PART_BYTES);
            all.writeBytes(part);
        }
        assertThat(Arrays.equals(all.toByteArray(), STATE)).isTrue();
    }

    /** Gives the state chunks of many lengths, and returns the bytes of the whole copy. */
    private byte[] withChunks() {
        Random random = new Random(4);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(STATE);
        List<ChunkName> names = new ArrayList<>();
        for (int number = 1; number <= 60; number++) {
            // The first one ends with its part.
            int length = number == 1
                    ? StateCopies.PART_BYTES / 2
                    : number % 25 == 0 ? ChunkName.MAX_BYTES : 1 + random.nextInt(60_000);
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            names.add(ChunkName.of(number, bytes));
            chunks.stored.put(names.get(number - 1), bytes);
            all.writeBytes(bytes);
        }
        needed = new ChunkList(names.size(), names);
        gate.countDown();
        copies = new StateCopies(
                directory,
                () -> {
                    chunks.events.add("freeze");
                    return new Gated();
                },
                chunks::hold,
                // No room for a copy of the chunks.
                () -> STATE.length);
        return all.toByteArray();
    }

    @Test
    void chunksFollowTheStateInFullPartsAndEachIsReadOnce() throws Exception {
        byte[] expected = withChunks();
        StateDownload download = download();
        assertThat(awaitComplete(download).bytes()).isEqualTo(expected.length);

        for (int from = 0; from < expected.length; from += StateCopies.PART_BYTES) {
            assertPart(download, expected, from);
        }
        assertThat(chunks.read).isEqualTo(needed.names());
        assertPart(download, expected, expected.length);
        Random random = new Random(5);
        for (int i = 0; i < 20; i++) {
            assertPart(download, expected, random.nextInt(expected.length));
        }
    }

    private static void assertPart(StateDownload download, byte[] all, int from) throws Exception {
        byte[] part = ((Outcome.Applied) read(download, from)).reply();
        byte[] expected = Arrays.copyOfRange(all, from, Math.min(all.length, from + StateCopies.PART_BYTES));
        assertThat(Arrays.mismatch(part, expected)).as("from %s", from).isEqualTo(-1);
    }

    @Test
    void chunksAreHeldBeforeTheStateIsFrozenAndUntilTheClientIsSilent() {
        withChunks();
        awaitComplete(download());
        assertThat(chunks.events).containsExactly("hold all", "freeze", "hold 60");

        thread.pass(Duration.ofMillis(StateDownload.IDLE_MILLIS));
        Awaitility.await().until(() -> chunks.events.contains("release"));
    }

    @Test
    void aChunkThatIsKnownToBeLostEndsTheCopyAtItsFirstPartUnlessAnotherNodeHasIt() throws Exception {
        byte[] expected = withChunks();
        ChunkName last = needed.names().get(needed.names().size() - 1);
        chunks.knownToLack.add(last);
        StateDownload download = download();
        awaitComplete(download);
        assertPart(download, expected, 0);

        chunks.stored.remove(last);
        assertThat(((Outcome.Rejected) read(download, 0)).hint()).contains("chunk " + last);
    }

    @Test
    void aPartWithALostChunkIsRefusedWithItsName() throws Exception {
        withChunks();
        ChunkName lost = needed.names().get(2);
        chunks.stored.remove(lost);
        StateDownload download = download();
        awaitComplete(download);

        Outcome refused = read(download, 3L * StateCopies.PART_BYTES);
        assertThat(((Outcome.Rejected) refused).hint())
                .isEqualTo("the copy cannot be read: no queue needs chunk " + lost
                        + " any more; begin the backup again (no chunk " + lost + ")");
        download.end();
        Awaitility.await().until(() -> chunks.events.contains("release"));
    }

    @Test
    void thereIsOneAtATimeAndTheNextWhenItEnds() {
        StateDownload first = download();
        standing(first);
        StateDownload second = download();
        assertThat(refusal(second.ask(7))).isEqualTo(Reason.BUSY);
        gate.countDown();
        first.end();
        assertThat(Awaitility.await().until(() -> second.ask(7), Outcome.Applied.class::isInstance))
                .isNotNull();
    }

    @Test
    void whoeverAsksNothingForHalfAMinuteHasNone() throws Exception {
        gate.countDown();
        StateDownload download = download();
        awaitComplete(download);
        thread.pass(Duration.ofMillis(StateDownload.IDLE_MILLIS - 1));
        assertThat(read(download, 0)).isInstanceOf(Outcome.Applied.class);
        thread.pass(Duration.ofMillis(StateDownload.IDLE_MILLIS));
        assertThat(refusal(read(download, 0))).isEqualTo(Reason.NO_SUCH_POSITION);
        assertThat(thread.scheduled()).isZero();
        assertThat(Awaitility.await().until(() -> download().ask(7), Outcome.Applied.class::isInstance))
                .isNotNull();
    }

    @Test
    void aDiskWithoutRoomIsToldAndKeptFree() {
        gate.countDown();
        copies = new StateCopies(directory, Gated::new, ChunksInMemory::new, () -> 1000);
        StateDownload download = download();
        Outcome refused = Awaitility.await().until(() -> download.ask(7), Outcome.Rejected.class::isInstance);
        assertThat(refusal(refused)).isEqualTo(Reason.BUSY);
        assertThat(((Outcome.Rejected) refused).hint())
                .isEqualTo("the node cannot copy its state to " + directory
                        + ": its disk has too little free space for the copy and the log");
        assertThat(thread.scheduled()).isZero();
    }

    @Test
    void aNodeThatIsBehindSaysSoAndKeepsNothing() {
        gate.countDown();
        StateDownload download = download();
        assertThat(refusal(download.ask(8))).isEqualTo(Reason.NO_SUCH_POSITION);
        assertThat(thread.scheduled()).isZero();
        awaitComplete(download);
    }
}
