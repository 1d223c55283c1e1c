package org.ftqueue.internal.worker;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Sends the {@link RememberedPush}es of one run, and numbers its equal calls. Thread-safe. */
final class JobCalls {
    private final WorkItem item;
    private final Requests client;

    /** No call may be in flight at a checkpoint: it could be stored after it with a number from before, which a later call then gets too. */
    private final ReadWriteLock forgetting = new ReentrantReadWriteLock();

    /** The numbers in use, by the digest of the first occurrence. Guarded by this. */
    private final Map<CallDigest, BitSet> occurrences = new HashMap<>();

    private int skipped;

    JobCalls(WorkItem item, Requests client) {
        this.item = item;
        this.client = client;
    }

    /**
     * Stores {@code sent}, unless an earlier run has made this call. Blocks, and throws the client's exceptions.
     *
     * @param origin tells apart equal calls of code that a later run may skip
     */
    PushedCall push(String origin, Push call, Push sent) {
        if (client.dispatcher().thread().isCurrent()) {
            throw new IllegalStateException("this push blocks, so a callback of the client must not make it");
        }
        byte[] bytes = new WireWriter()
                .text32(origin)
                .bytes32(QueueOps.encode(withoutDueTime(call)))
                .toByteArray();
        forgetting.readLock().lock();
        try {
            BitSet used = item.run().hasReliableKey() && sent.options().unique().isEmpty()
                    ? occurrencesOf(CallDigest.of(bytes, 1)).orElse(null)
                    : null;
            return used == null
                    ? new PushedCall(
                            PushOps.PUSH_FOR_IDS.decodeReply(execute(new QueueCommand.PushForIds(sent))), false, false)
                    : remembered(bytes, used, sent);
        } finally {
            forgetting.readLock().unlock();
        }
    }

    /** Returns empty for a new call of a job that can remember no more. */
    private synchronized Optional<BitSet> occurrencesOf(CallDigest first) {
        return Optional.ofNullable(
                occurrences.size() < RememberedPush.MAX_CALLS
                        ? occurrences.computeIfAbsent(first, absent -> new BitSet())
                        : occurrences.get(first));
    }

    private PushedCall remembered(byte[] call, BitSet used, Push sent) {
        int occurrence;
        synchronized (this) {
            occurrence = used.nextClearBit(1);
            used.set(occurrence);
        }
        try {
            PushedCall answer = CallOps.PUSH_REMEMBERED.decodeReply(
                    execute(new RememberedPush(item.lease(), CallDigest.of(call, occurrence), sent)));
            synchronized (this) {
                skipped += answer.skipped() ? 1 : 0;
            }
            return answer;
        } catch (RejectedException | UnavailableException | OutcomeUnknownException unconfirmed) {
            // A repetition gets the same number, and so is skipped if this one was stored after all.
            synchronized (this) {
                used.clear(occurrence);
            }
            throw unconfirmed;
        }
    }

    private byte[] execute(QueueCommand command) {
        return Answers.applied(client.submit(command).join()).reply();
    }

    private static Push withoutDueTime(Push push) {
        PushOptions all = push.options();
        return new Push(
                push.queue(),
                push.items(),
                new PushOptions(
                        0,
                        all.key(),
                        all.keyMillis(),
                        all.attributes(),
                        Optional.empty(),
                        all.ttlMillis(),
                        all.group(),
                        all.unique(),
                        all.replace(),
                        all.batch(),
                        all.untilDone()));
    }

    /** Runs an action after which the calls count from 1 again, such as the save of a checkpoint. */
    void forgetWith(Runnable action) {
        forgetting.writeLock().lock();
        try {
            action.run();
            synchronized (this) {
                occurrences.clear();
            }
        } finally {
            forgetting.writeLock().unlock();
        }
    }

    synchronized int skipped() {
        return skipped;
    }
}
