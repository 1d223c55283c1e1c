package org.ftqueue.it.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.GroupOps;

/** Makes a queue with 2,000,000 interleaved jobs fair, kills the leader meanwhile, and finishes all jobs. */
record LateFairness(OutageRun run) {

    private static final int TENANTS = 100;
    private static final int RUN_JOBS = 10;
    private static final int TAKE = 1_000;

    /** Adds its rows, and throws unless each job came once, with its group, and in the order of that group. Blocks. */
    void measure() {
        FtqClient client = run.client();
        int jobs = run.scaled(2_000_000 / RUN_JOBS) * RUN_JOBS;
        QueueRef queue = QueueRef.of(client.create(Label.of("late")).join());
        run.inBatches(
                jobs / RUN_JOBS,
                500,
                (from, to) -> new QueueCommand.Transaction(IntStream.range(from, to)
                        .mapToObj(each -> push(queue, each % TENANTS, RUN_JOBS))
                        .toList()));
        Ledger ledger = new Ledger();

        long begun = System.nanoTime();
        client.groups(queue).makeFair().join();
        FtqTarget.requireApplied(client.submit(push(queue, TENANTS, 1)).join());
        while (!ledger.lastOfTenant.containsKey(TenantSpeed.tenant(TENANTS))) {
            finish(queue, 64, ledger);
        }
        run.row(
                "--fair on with %,d jobs of %d tenants, until a new tenant's job is done | %.2f s",
                jobs, TENANTS, OutageRun.secondsSince(begun));

        NodeId leader = run.cluster().awaitLeader();
        run.cluster().kill(leader);
        run.cluster().restart(leader);
        while (inTurns(queue) + ledger.finished <= jobs) {
            if (OutageRun.secondsSince(begun) > OutageRun.TIMEOUT.toSeconds()) {
                throw new IllegalStateException("only " + inTurns(queue) + " jobs have joined the turns");
            }
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
        run.row("until all have joined the turns, through a leader's death | %.0f s", OutageRun.secondsSince(begun));
        while (ledger.finished <= jobs) {
            finish(queue, TAKE, ledger);
        }
        client.destroy(queue, true).join();
        run.row("finished once, in the order of their tenants | %,d of %,d", ledger.finished, jobs + 1);
    }

    private static QueueCommand push(QueueRef queue, int tenant, int count) {
        byte[] body = ByteBuffer.allocate(TenantSpeed.JOB_BYTES).putInt(tenant).array();
        return new QueueCommand.Push(
                queue, Collections.nCopies(count, body), PushOptions.NONE.inGroup(TenantSpeed.tenant(tenant)));
    }

    private long inTurns(QueueRef queue) {
        return run
                .client()
                .query(GroupOps.LIST_GROUPS, new QueueCommand.Query.ListGroups(queue, TENANTS, Optional.empty()))
                .join()
                .groups()
                .stream()
                .mapToLong(GroupInfo::items)
                .sum();
    }

    private void finish(QueueRef queue, int count, Ledger ledger) {
        TenantSpeed.finish(run.client(), queue, count).forEach(taken -> ledger.add(taken.item()));
    }

    /** The numbers of a tenant's jobs must rise, so none can come twice. */
    private static final class Ledger {
        final Map<Label, Long> lastOfTenant = new HashMap<>();
        int finished;

        void add(QueuedItem job) {
            Label tenant = TenantSpeed.tenant(ByteBuffer.wrap(job.body()).getInt());
            Long last = lastOfTenant.put(tenant, job.id().number());
            if (!job.group().equals(Optional.of(tenant))
                    || (last != null && last >= job.id().number())) {
                throw new IllegalStateException(
                        "job " + job.id() + " of " + tenant + " came in " + job.group() + " after " + last);
            }
            finished++;
        }
    }
}
