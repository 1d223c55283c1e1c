package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.UnknownOperation;
import org.ftqueue.client.Replies;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.wire.queue.QueueOps;

/** Requests that need level 3, and their older forms for a cluster that has not been upgraded. All methods block. */
public final class LevelThree {
    private LevelThree() {}

    /**
     * The result of a request that has two forms.
     *
     * @param newer whether the form of level 3 was executed, which decides the layout of the reply
     */
    record Either(Operations.Done done, boolean newer) {}

    /** Returns whether a cluster below level 3 could have caused this failure. */
    static boolean isMissing(Failure failure) {
        return failure.isRejected(Reason.NOT_YET) || failure.isRejected(Reason.MALFORMED);
    }

    /** Runs a request that has no older form. A node of an earlier version only says "opcode", so this adds the remedy. */
    public static <T> T required(Supplier<T> request) {
        try {
            return request.get();
        } catch (Failure failure) {
            throw failure.detail(UnknownOperation.class).isPresent()
                    ? failure.because("this needs a cluster at level 3; install FTQueue 0.3.0 on all nodes, then run"
                            + " 'ftq cluster upgrade' (" + Reason.MALFORMED + ")")
                    : failure;
        }
    }

    /** Runs the newer form of a new request, or the older form if the cluster does not know the newer. */
    static Either orOlder(Supplier<Operations.Done> newer, Supplier<Operations.Done> older) {
        try {
            return new Either(newer.get(), true);
        } catch (Failure failure) {
            if (!isMissing(failure)) {
                throw failure;
            }
            return new Either(older.get(), false);
        }
    }

    /**
     * Sends the request that {@code --request-id} names. It may have been sent in either form: by another version of ftq, with another
     * output format, or before the level was raised. The cluster executes a number once, and rejects other bytes under it.
     *
     * @param wantsNewer which form to execute if the request has not been executed yet
     */
    static Either askAgain(QueueCommand newer, QueueCommand older, boolean wantsNewer, Operations operations) {
        // A cluster at level 1 would use up the number for a form that it does not know.
        boolean newerFirst = wantsNewer && isReached(operations);
        try {
            return new Either(operations.change(newerFirst ? newer : older), newerFirst);
        } catch (Failure first) {
            if (!first.isRejected(Reason.REQUEST_ID_REUSED)) {
                throw first;
            }
            try {
                return new Either(operations.change(newerFirst ? older : newer), !newerFirst);
            } catch (Failure second) {
                throw isMissing(second) ? first : second;
            }
        }
    }

    /** Lists no queue, which needs no right. */
    private static boolean isReached(Operations operations) {
        try {
            operations.readNow(new Query.DescribeAll(new Query.ListQueues("*", Integer.MAX_VALUE - 1, 1)));
            return true;
        } catch (Failure failure) {
            // Not the place to fail: the request itself reports an outage with its id.
            return false;
        }
    }

    /** A queue with its settings, which are the defaults below level 3. */
    record Described(QueueDetails details, Operations.Done done, boolean atLevelThree) {}

    /** Reads one queue; {@code read} runs a query. */
    static Described describe(QueueRef queue, Function<Query, Operations.Done> read) {
        Either either =
                orOlder(() -> read.apply(new Query.Describe(queue)), () -> read.apply(new Query.Details(queue)));
        var done = either.done();
        return new Described(
                either.newer()
                        ? QueueOps.DESCRIBE.decodeReply(done.applied().reply())
                        : Replies.details(done.applied()),
                done,
                either.newer());
    }

    /** Reads every queue that the caller may list. */
    static List<QueueDetails> allQueues(Operations operations) {
        List<QueueDetails> all = new ArrayList<>();
        QueueDetails.Page page = null;
        while (page == null || page.more()) {
            var query =
                    new Query.DescribeAll(new Query.ListQueues("*", page == null ? 0 : page.lastId(), Query.MAX_PAGE));
            page = QueueOps.DESCRIBE_ALL.decodeReply(
                    required(() -> operations.readNow(query)).applied().reply());
            all.addAll(page.queues());
        }
        return all;
    }
}
