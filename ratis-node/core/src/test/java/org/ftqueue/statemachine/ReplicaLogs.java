package org.ftqueue.statemachine;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.schedule.Planner;
import org.ftqueue.statemachine.chat.ChatStateMachine;
import org.ftqueue.statemachine.chat.Unheard;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.ftqueue.statemachine.queue.Ignored;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.ftqueue.wire.LogEntryCodec;

/**
 * Records the logs that {@link ReleasedReplicaTest} replays: those of {@link Workload} up to the newest level, with a leader's
 * spills, loads and steps of schedules. An instance is one replica, for one thread.
 *
 * <p>A file has the number of logs, and each log its number of entries. An entry is its index, length and bytes, and the start of the
 * SHA-256 of the snapshot after it. A snapshot includes the digest of all answers.
 */
final class ReplicaLogs {
    private static final int LOGS = 16;
    private static final int ENTRIES = 500;
    private static final int SPILL_EVERY_ENTRIES = 10;
    private static final int CHUNK_BYTES = 64;
    private static final int ALL_BYTES = 1 << 20;

    private final QueueStateMachine queues = new QueueStateMachine(Ignored.CHANGES, Traffic.UNSEEN, new HeapChunks());
    private final StateMachineHost host =
            new StateMachineHost(queues, new ChatStateMachine(Unheard.CHANGES), digest -> {});

    /** Writes the logs, as this build applies them, into the directory. */
    static void record(Path directory) throws IOException {
        Path file = directory.resolve(fileName(Level.NEWEST.number()));
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(LOGS);
            for (int seed = 0; seed < LOGS; seed++) {
                new ReplicaLogs().recordLog(seed, out);
            }
        }
    }

    static String fileName(int level) {
        return "level-" + level + "-logs.gz";
    }

    /** Applies an encoded entry, and returns the start of the SHA-256 of the snapshot after it. */
    byte[] apply(long index, byte[] bytes) {
        LogEntryCodec.LogEntry entry = LogEntryCodec.decode(bytes);
        Rig.deliver(
                host, new OrderedEntry(index, entry.stampNanos(), entry.dayMillis(), entry.envelopes(), entry.crc()));
        return Arrays.copyOf(DigestChain.sha256().digest(Rig.write(host.freeze())), Integer.BYTES);
    }

    private void recordLog(int seed, DataOutputStream out) throws IOException {
        Planner planner = new Planner(line -> {});
        out.writeInt(ENTRIES);
        for (OrderedEntry entry : new Workload(seed).entries(ENTRIES)) {
            LogEntryCodec.Builder builder = new LogEntryCodec.Builder().start(entry.stampNanos(), entry.dayMillis());
            entry.envelopes().forEach(builder::add);
            // The workload does not see these, so its leases go stale sooner. Half of the logs have none.
            if (seed % 2 == 1 && entry.dayMillis() != 0) {
                paging(entry.index()).forEach(command -> builder.add(Envelope.backlog(command)));
                planner.steps(queues.storedSchedules(), entry.dayMillis())
                        .forEach(step -> builder.add(Envelope.schedule(step.encode())));
            }
            byte[] bytes = builder.finish().bytes();
            out.writeLong(entry.index());
            out.writeInt(bytes.length);
            out.write(bytes);
            out.write(apply(entry.index(), bytes));
        }
    }

    private List<byte[]> paging(long index) {
        if (index % SPILL_EVERY_ENTRIES == 0) {
            return queues.backlog().view().spills(ALL_BYTES, ALL_BYTES, CHUNK_BYTES, id -> 0, id -> false);
        }
        List<byte[]> commands = new ArrayList<>();
        for (Backlog.Want want : queues.backlog().takeWants()) {
            queues.backlog()
                    .view()
                    .load(want, ALL_BYTES)
                    .forEach(load -> commands.addAll(load.read().get().join().commands()));
        }
        return commands;
    }
}
