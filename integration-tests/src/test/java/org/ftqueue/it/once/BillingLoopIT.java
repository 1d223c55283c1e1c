package org.ftqueue.it.once;

import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.it.jobs.RestorableNode;
import org.ftqueue.it.once.BillingRun.Job;
import org.ftqueue.it.upgrade.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job calls once for each unbilled order, so its next run never repeats a call that has committed. Each bill must still get its receipt. */
class BillingLoopIT {
    private static final Optional<Release> NEW = Optional.empty();
    private static final Optional<Release> OLD = Optional.of(Release.PREVIOUS);
    private static final int SOME = 12;
    private static final int MORE_THAN_A_PAGE = 510;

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
            return in(directory, new RestorableNode());
        }

        BillingRun in(Path directory, RestorableNode node) throws Exception {
            return new BillingRun(django ? DjangoBiller.in(directory) : new JdbcBiller(), postgres, directory, node);
        }
    }

    @Test
    void aKillAndACancellationLoseNoReceipt() throws Exception {
        try (BillingRun run = Stack.DJANGO_ON_POSTGRES.in(directory)) {
            run.startWorker(NEW);
            run.assertExact(killAndFinish(run, SOME, false, NEW));
            killAndCancel(run);
            run.assertNoDoubles();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void eachStackIsExactThroughKillsAndCancellations(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory)) {
            run.startWorker(NEW);
            run.assertExact(killAndFinish(run, SOME, false, NEW));
            // The next run finds nothing to bill, and so calls no once.
            run.awaitExactBesideLaterJobs(killAndFinish(run, BillingRun.ORDERS, false, NEW));

            Job running = run.billUntil(SOME, false);
            run.cancel(running);
            run.resumeWorker();
            run.awaitExactBesideLaterJobs(running);

            killAndCancel(run);
            run.assertNoDoubles();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void eachStackIsExactBesideWorkersOfThePreviousRelease(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory)) {
            run.startWorker(NEW);
            run.assertExact(killAndFinish(run, SOME, true, OLD));
            run.assertExact(killAndFinish(run, SOME, true, NEW));
            run.assertExact(killAndFinish(run, SOME, false, OLD));
            run.assertExact(killAndFinish(run, SOME, false, NEW));
            run.assertNoDoubles();
        }
    }

    @Test
    void aRestoredJobThatNeverRunsGetsItsReceipts() throws Exception {
        eachStackRepeatsTheReceiptsThatABackupLacks(Stack.JDBC_ON_MARIADB);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void eachStackRepeatsTheReceiptsThatABackupLacks(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory)) {
            run.startWorker(NEW);
            run.awaitDone(run.push(1, false));
            run.killWorker();
            Job inBackup = run.push(MORE_THAN_A_PAGE, false);
            run.backUp();
            Job later = run.push(SOME, false);
            run.startWorker(NEW);
            run.awaitDone(inBackup);
            run.awaitDone(later);

            run.restoreWhenConfirmed(later);
            run.cancel(inBackup);
            run.startWorker(NEW);

            run.awaitExactBesideLaterJobs(inBackup);
            run.assertNoReceipts(later);
            run.awaitLogBesideLaterJobs("that had not run are lost:.* " + later.id() + "@");
            run.assertNoDoubles();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void eachStackSurvivesABackupOfLevel6(Stack stack) throws Exception {
        try (BillingRun run = stack.in(directory, RestorableNode.atLevel6())) {
            Job inBackup = run.push(SOME, false);
            run.backUp();
            run.raiseLevel();
            run.startWorker(NEW);
            run.awaitDone(inBackup);

            run.restoreWhenConfirmed(inBackup);
            run.startWorker(NEW);
            run.awaitDone(inBackup);

            run.assertExact(inBackup);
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

    /** When this job has its receipts, the cleanup has also seen the rows of all earlier jobs. */
    private static void killAndCancel(BillingRun run) throws Exception {
        Job job = run.billUntil(SOME, false);
        run.killWorker();
        run.cancel(job);
        run.startWorker(NEW);
        run.awaitExactBesideLaterJobs(job);
    }
}
