package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.jspecify.annotations.Nullable;

/**
 * The words of a command that names a queue and leases of it.
 *
 * @param all begin with the label, unless there is an id
 * @param id  the value of {@code --id}
 */
record LeaseWords(List<String> all, @Nullable Integer id) {
    /** Returns the words after the queue. */
    List<String> operands() {
        return all.stream().skip(id == null ? 1 : 0).toList();
    }

    /** Parses a lease, or throws a {@link Failure} that quotes the word. */
    static Lease lease(String word) {
        try {
            return Lease.parse(word);
        } catch (IllegalArgumentException other) {
            throw Failure.usage("'" + word + "' is " + other.getMessage());
        }
    }

    /** Throws if a lease is of another queue, since it was then copied from elsewhere. Blocks. */
    void checkQueue(List<Lease> leases, Operations operations) {
        long queue = id != null
                ? id
                : operations
                        .readNow(new Query.Id(Invocation.checked(() -> Label.of(all.get(0)))))
                        .number();
        String named = id != null ? "id " + id : "'" + all.get(0) + "'";
        if (queue < 0) {
            throw new Failure(ExitCode.REJECTED, "there is no queue with label " + named);
        }
        for (Lease lease : leases) {
            if (lease.queueId() != queue) {
                throw new Failure(
                        ExitCode.REJECTED,
                        "lease " + lease + " is not of queue " + named + ", whose leases begin with " + queue
                                + "-; nothing was done");
            }
        }
    }
}
