package org.ftqueue.it.once;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.it.once.BillingRun.Job;
import org.ftqueue.it.upgrade.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job calls once for each unbilled order, so its next run never repeats a call that has committed. Each bill must still get its receipt. */
class BillingLoopIT {
    private static final Optional<Release> NEW = Optional.empty();
    private static final Optional<Release> OLD = Optional.of(Release.PREVIOUS);
    private static final int SOME = 12;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    enum Stack {
        DJANGO_ON_POSTGRES(true, true),
        DJANGO_ON_MARIADB(true, false),
        JDBC_ON_POSTGRES(false, true),
        JDBC_ON_MARIADB(false, false);

        private final boolean django;
        private final boolean postgres;

        Stack(boolean django, boolean postgres) {
            this.django = django;
            this.postgres = postgres;
        }

        BillingRun in(Path directory) throws Exception {
            return new BillingRun(django ? DjangoBiller.in(directory) : new JdbcBiller(), postgres, directory);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DJANGO_ON_POSTGRES", "JDBC_ON_MARIADB"})
    void aKillAndACancellationLoseNoReceipt(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory)) {
            run.startWorker(NEW);
            run.awaitExact(killAndFinish(run, SOME, false, NEW));
            killAndCancel(run);
            run.assertNoDoubles();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("hunt")
    void eachStackIsExactThroughKillsAndCancellations(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory)) {
            run.startWorker(NEW);
            run.awaitExact(killAndFinish(run, SOME, false, NEW));
            // The next run finds nothing to bill, and so calls no once.
            run.awaitExact(killAndFinish(run, BillingRun.ORDERS, false, NEW));

            Job running = run.billUntil(SOME, false);
            run.cancel(running);
            run.resumeWorker();
            run.awaitExact(running);

            killAndCancel(run);
            run.assertNoDoubles();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("hunt")
    void eachStackIsExactBesideWorkersOfThePreviousRelease(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory)) {
            run.startWorker(OLD);
            List<Job> jobs = new ArrayList<>();
            for (boolean rereads : List.of(true, false)) {
                jobs.add(killAndFinish(run, SOME, rereads, NEW));
                jobs.add(killAndFinish(run, SOME, rereads, OLD));
            }
            Job cancelled = run.billUntil(SOME, false);
            run.killWorker();
            run.cancel(cancelled);
            jobs.add(cancelled);

            // A new worker sends what the killed workers of both versions have left.
            run.startWorker(NEW);
            jobs.forEach(run::awaitExactInAnyOrder);

            run.startWorker(OLD);
            run.billUntilBothVersionsHaveWorked().forEach(run::awaitExact);
            run.assertNoDoubles();
        }
    }

    private static Job killAndFinish(BillingRun run, int billed, boolean rereads, Optional<Release> next)
            throws Exception {
        Job job = run.billUntil(billed, rereads);
        run.killWorker();
        run.startWorker(next);
        run.awaitDone(job);
        return job;
    }

    private static void killAndCancel(BillingRun run) throws Exception {
        Job job = run.billUntil(SOME, false);
        run.killWorker();
        run.cancel(job);
        run.startWorker(NEW);
        run.awaitExact(job);
    }
}
