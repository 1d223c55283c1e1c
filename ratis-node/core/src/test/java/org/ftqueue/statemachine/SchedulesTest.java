package org.ftqueue.statemachine;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.ItemRig.JOBS;
import static org.ftqueue.statemachine.ItemRig.START;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.ftqueue.Tier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.QueueCommand.Query.ListSchedules;
import org.ftqueue.api.QueueCommand.RemoveSchedule;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.schedule.Planner;
import org.ftqueue.schedule.Progress;
import org.ftqueue.schedule.Step;
import org.ftqueue.schedule.StoredSchedule;
import org.junit.jupiter.api.Test;

/** A replica and the planner of its leader, with a clock that the test sets. It starts on Friday, 2027-01-15 at 08:00 UTC. */
class SchedulesTest {
    private static final Timetable HOURLY = Timetable.every(ofHours(1));
    private static final Timetable AT_NINE = Timetable.cron("0 9 * * *", "UTC");

    private final List<String> warnings = new ArrayList<>();
    private ItemRig cluster = ItemRig.at(Level.THIRD);
    private Planner planner = new Planner(warnings::add);

    private static ScheduleDefinition schedule(String name, Timetable timetable, String item) {
        return new ScheduleDefinition(name, timetable, Label.of("jobs"), Item.of(item));
    }

    private long add(Timetable timetable) {
        return cluster.call(ScheduleOps.ADD_SCHEDULE, new AddSchedule(schedule("report", timetable, "x"), false));
    }

    private List<Step> steps() {
        return planner.steps(cluster.rig.queues.storedSchedules(), cluster.now.toEpochMilli());
    }

    private void order(List<Step> steps) {
        cluster.deliver(
                steps.stream().map(step -> Envelope.schedule(step.encode())).toArray(Envelope[]::new));
    }

    /** The leader looks now, and then after each ten minutes. */
    private void lead(Duration time) {
        order(steps());
        // After a jump back, the first step only sets the cursor.
        order(steps());
        for (long left = time.toMinutes(); left > 0; left -= 10) {
            cluster.after(ofMinutes(10));
            order(steps());
        }
        assertThat(steps()).isEmpty();
    }

    /** Another node leads, from a snapshot, and its clock is so far ahead of that of the previous leader. */
    private void elect(Duration ahead) throws IOException {
        Instant now = cluster.now.plus(ahead);
        byte[] snapshot = cluster.rig.snapshot();
        cluster = ItemRig.restarted(snapshot);
        assertThat(cluster.rig.snapshot()).isEqualTo(snapshot);
        cluster.now = now;
        planner = new Planner(warnings::add);
    }

    private List<Instant> pushed() {
        return cluster.list(JOBS, ItemFilter.ALL).stream()
                .map(item -> Instant.parse(item.attributes().values().get(ScheduleDefinition.DUE_ATTRIBUTE)))
                .toList();
    }

    private List<Long> pushedHours() {
        return pushed().stream()
                .map(due -> Duration.between(START, due).toHours())
                .toList();
    }

    private List<ScheduleInfo> listed() {
        return cluster.query(ScheduleOps.LIST_SCHEDULES, ListSchedules.FIRST).schedules();
    }

    private String lastFailure() {
        return listed().get(0).last().orElseThrow().failure();
    }

    private static Reason reason(Outcome outcome) {
        return ((Outcome.Rejected) outcome).reason();
    }

    @Test
    void itPushesOnceForEachDueTimeAndShowsTheNextOnes() {
        add(HOURLY);
        lead(ofHours(3));

        assertThat(pushedHours()).containsExactly(1L, 2L, 3L);
        assertThat(cluster.take(JOBS).item().attributes().values()).containsEntry("schedule", "report");
        ScheduleInfo info = listed().get(0);
        assertThat(info.pushes()).isEqualTo(3);
        assertThat(info.last())
                .contains(new ScheduleInfo.Run(START.plus(ofHours(3)), Optional.of(ItemId.parse("1-2")), ""));
        assertThat(info.next()).containsExactly(START.plus(ofHours(4)), START.plus(ofHours(5)), START.plus(ofHours(6)));
    }

    @Test
    void bothChangesOfDaylightSavingLeaveOnePushADay() {
        add(Timetable.cron("30 2 * * *", "Europe/Berlin"));
        for (String night : List.of("2027-03-27T00:00:00Z", "2027-10-30T00:00:00Z")) {
            cluster.now = Instant.parse(night);
            lead(Duration.ZERO);
            int before = pushed().size();
            lead(ofDays(3));
            assertThat(pushed()).hasSize(before + 3);
        }
    }

    @Test
    void aStepThatTwoLeadersOrderPushesOnce() throws IOException {
        add(HOURLY);
        cluster.after(ofHours(1));
        List<Step> ofOldLeader = steps();
        elect(Duration.ZERO);
        List<Step> ofNewLeader = steps();
        order(ofOldLeader);
        order(ofNewLeader);
        assertThat(pushedHours()).containsExactly(1L);
    }

    @Test
    void aStepForARemovedOrReplacedScheduleDoesNothing() {
        add(HOURLY);
        List<Step> steps = planner.steps(
                cluster.rig.queues.storedSchedules(), START.plus(ofHours(1)).toEpochMilli());
        cluster.apply(new RemoveSchedule("report"));
        order(steps);
        cluster.after(Duration.ofNanos(1));
        add(AT_NINE);
        order(steps);
        assertThat(steps).hasSize(1);
        assertThat(pushed()).isEmpty();
    }

    @Test
    void afterAnOutageItPushesOnceForTheLatestMissedTime() throws IOException {
        add(HOURLY);
        lead(ofHours(1));
        elect(ofDays(30).plusMinutes(30));
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(1L, 721L, 722L);
    }

    @Test
    void itGoesOnAfterALeaderWhoseClockWasYearsAhead() throws IOException {
        add(HOURLY);
        lead(ofHours(1));
        elect(ofDays(3_650));
        lead(ofHours(1));
        elect(ofDays(-3_650));
        lead(ofHours(2));
        assertThat(pushedHours()).containsExactly(1L, 87_601L, 87_602L, 2L, 3L, 4L);
        assertThat(warnings).singleElement().asString().contains("check the clocks");
    }

    @Test
    void manyOutagesOfThatLeaderDoNotStopIt() throws IOException {
        add(HOURLY);
        elect(ofDays(3_650));
        for (int i = 0; i < 3 * Progress.MAX_SPANS; i++) {
            elect(ofHours(5));
            lead(Duration.ZERO);
        }
        cluster.apply(new QueueCommand.Purge(JOBS));
        elect(ofDays(-3_650));
        lead(ofHours(2));
        assertThat(pushedHours()).containsExactly(120L, 121L, 122L);
    }

    @Test
    void oneThatWasAddedUnderSuchAClockWorksToo() throws IOException {
        elect(ofDays(3_650));
        add(HOURLY);
        elect(ofDays(-3_650));
        lead(ofHours(2));
        assertThat(pushedHours()).containsExactly(1L, 2L);
    }

    @Test
    void aTimeThatWasPushedEarlyIsNotPushedAgain() throws IOException {
        add(HOURLY);
        elect(ofHours(3));
        lead(Duration.ZERO);
        elect(ofHours(-3));
        lead(Duration.ZERO);
        assertThat(listed().get(0).next()).doesNotContain(START.plus(ofHours(3)));
        lead(ofHours(4));
        assertThat(pushedHours()).containsExactly(3L, 1L, 2L, 4L);
    }

    @Test
    void aClockThatIsSetBackRepeatsNothing() throws IOException {
        add(HOURLY);
        lead(ofHours(3));
        elect(ofMinutes(-150));
        lead(ofHours(4));
        assertThat(pushedHours()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aShortTermOfALeaderWhoseClockIsYearsBehindPushesNothing() throws IOException {
        add(AT_NINE);
        for (int i = 0; i < 2; i++) {
            elect(ofDays(-3_650));
            lead(ofMinutes(10));
            elect(ofDays(3_650));
            lead(ofHours(2));
        }
        assertThat(pushedHours()).containsExactly(1L);
    }

    @Test
    void whateverTheClocksDoNothingComesTwiceAndTheScheduleRecovers() throws IOException {
        List<Duration> errors = List.of(
                Duration.ZERO,
                Duration.ZERO,
                ofMinutes(20),
                ofMinutes(-20),
                ofHours(3),
                ofHours(-3),
                ofDays(400),
                ofDays(-400));
        for (long seed : Tier.seeds(20)) {
            Random random = new Random(new Random(seed).nextLong());
            cluster = ItemRig.at(Level.THIRD);
            add(seed % 2 == 0 ? HOURLY : Timetable.cron("0 * * * *", "Europe/Berlin"));
            Duration error = Duration.ZERO;
            for (int term = 0; term < 40; term++) {
                List<Step> late = planner.steps(
                        cluster.rig.queues.storedSchedules(),
                        cluster.now.plus(ofHours(1)).toEpochMilli());
                Duration next = errors.get(random.nextInt(errors.size()));
                elect(next.minus(error).plusHours(random.nextInt(4) == 0 ? random.nextInt(9) : 0));
                error = next;
                lead(ofMinutes(10L * random.nextInt(12)));
                order(late);
            }
            elect(error.negated());
            // Up to four hours were pushed early.
            lead(ofHours(5));
            int before = pushed().size();
            lead(ofHours(10));
            assertThat(pushed()).as("seed %s", seed).doesNotHaveDuplicates().hasSize(before + 10);
        }
    }

    @Test
    void aDestroyedQueueUsesUpDueTimesUntilItIsCreatedAgain() throws IOException {
        add(HOURLY);
        cluster.apply(new QueueCommand.Destroy(JOBS, false));
        lead(ofHours(2));
        elect(Duration.ZERO);
        assertThat(lastFailure()).isEqualTo("there is no queue with label 'jobs' (NO_SUCH_QUEUE)");
        cluster.apply(Rig.create("jobs"));
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(3L);
        assertThat(listed().get(0).failures()).isEqualTo(2);
        assertThat(lastFailure()).isEmpty();
    }

    @Test
    void soDoesAFullOne() {
        add(HOURLY);
        cluster.apply(new QueueCommand.SetLimits(new QueueLimits(9, 1, 1_000)));
        lead(ofHours(2));
        assertThat(lastFailure()).contains("holds 1 item of at most 1").endsWith("(LIMIT_EXCEEDED)");
        cluster.apply(new QueueCommand.Pop(JOBS, 1, false));
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(3L);
    }

    /** Lets a second pass, and adds the entry that a leader orders while the state needs time. */
    private void tick() {
        assertThat(cluster.rig.queues.needsTime()).isTrue();
        cluster.after(Duration.ofSeconds(1));
        order(List.of());
    }

    @Test
    void theLatestRejectedDueTimeIsPushedWhenItCanBeAndNeedsNoEntriesUntilThen() throws IOException {
        cluster = ItemRig.at(Level.NINTH);
        add(HOURLY);
        cluster.apply(new QueueCommand.Destroy(JOBS, false));
        lead(ofMinutes(130));
        cluster.apply(Rig.create("other"));
        tick();
        assertThat(cluster.rig.queues.needsTime()).isFalse();
        assertThat(steps()).isEmpty();
        elect(Duration.ZERO);

        cluster.apply(Rig.create("jobs"));
        tick();
        assertThat(pushedHours()).containsExactly(2L);
        assertThat(cluster.rig.queues.needsTime()).isFalse();
        assertThat(listed().get(0)).returns(1L, ScheduleInfo::pushes).returns(2L, ScheduleInfo::failures);
        assertThat(lastFailure()).isEmpty();
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(2L, 3L);
    }

    @Test
    void aRejectedDueTimeWaitsForSpaceAndForARight() {
        cluster = ItemRig.at(Level.NINTH);
        enableAccessControl();
        grant("ann", "manage,push", "jobs");
        cluster.as("ann");
        add(HOURLY);
        cluster.as("root").apply(new QueueCommand.SetLimits(new QueueLimits(9, 1, 1_000)));
        lead(ofHours(2));
        assertThat(lastFailure()).endsWith("(LIMIT_EXCEEDED)");
        cluster.apply(new AccessCommand.Revoke("ann", Rights.parse("push"), Optional.empty()));
        cluster.apply(new QueueCommand.Pop(JOBS, 1, false));
        tick();
        assertThat(lastFailure()).endsWith("(ACCESS_DENIED)");

        grant("ann", "push", "jobs");
        tick();
        assertThat(pushedHours()).containsExactly(2L);
    }

    @Test
    void aPauseDropsARejectedDueTime() {
        cluster = ItemRig.at(Level.NINTH);
        add(HOURLY);
        cluster.apply(new QueueCommand.Destroy(JOBS, false));
        lead(ofHours(1));
        pause();
        cluster.apply(Rig.create("jobs"));
        lead(ofMinutes(10));
        resume();
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(2L);
    }

    @Test
    void aRunThatIsSkippedForItsUniqueKeyDoesNotStayDue() {
        cluster = ItemRig.at(Level.NINTH);
        cluster.apply(new AddSchedule(schedule("report", HOURLY, "x").unique(), false));
        lead(ofHours(2));
        cluster.apply(new QueueCommand.Pop(JOBS, 1, false));
        lead(ofMinutes(30));
        assertThat(pushed()).isEmpty();
    }

    @Test
    void aQueueWithAScheduleOrKeptJobsIsNotEmptyFromLevelNineOn() {
        QueueCommand destroy = new QueueCommand.Destroy(JOBS, true);
        cluster = ItemRig.at(Level.EIGHTH);
        add(HOURLY);
        cluster.apply(destroy);

        cluster = ItemRig.at(Level.NINTH);
        add(HOURLY);
        pause();
        cluster.assertRefuses(destroy, Reason.QUEUE_NOT_EMPTY, "a schedule pushes to queue 'jobs'");
        resume();
        lead(ofHours(1));
        cluster.apply(new RemoveSchedule("report"));
        cluster.apply(QueueCommand.Configure.keepDone(JOBS, 60_000));
        cluster.apply(new QueueCommand.Acknowledge(cluster.take(JOBS).lease()));
        cluster.assertRefuses(destroy, Reason.QUEUE_NOT_EMPTY, "keeps 1 finished job");
        lead(ofMinutes(10));
        cluster.apply(destroy);
    }

    private void grant(String name, String rights, String pattern) {
        cluster.as("root").apply(new AccessCommand.Grant(new AccessGrant(name, Rights.parse(rights), pattern)));
    }

    private void enableAccessControl() {
        grant("root", "admin", "*");
        cluster.apply(new AccessCommand.Enable());
    }

    @Test
    void itPushesOnlyWhileItsCreatorMay() {
        enableAccessControl();
        grant("ann", "manage,push", "jobs");
        cluster.as("ann");
        add(HOURLY);
        lead(ofHours(1));
        cluster.as("root").apply(new AccessCommand.Revoke("ann", Rights.parse("push"), Optional.empty()));
        lead(ofHours(1));
        assertThat(lastFailure()).isEqualTo("'ann' needs the right 'push' on queue 'jobs' (ACCESS_DENIED)");
        assertThat(listed().get(0).creator()).isEqualTo("ann");
        grant("ann", "push", "jobs");
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(1L, 3L);
    }

    @Test
    void oneFromBeforeAccessControlNeedsACreator() {
        add(HOURLY);
        enableAccessControl();
        lead(ofHours(1));
        assertThat(lastFailure()).endsWith("(ACCESS_DENIED)");
        assertThat(List.of(add(HOURLY), add(HOURLY))).containsExactly(1L, 0L);
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(2L);
    }

    @Test
    void fromLevelSixOnEarlierSchedulesAndBatchesGoOn() throws IOException {
        cluster = ItemRig.at(Level.SIXTH);
        add(HOURLY);
        cluster.apply(Rig.create("reports"));
        Label reports = Label.of("reports");
        cluster.apply(new QueueCommand.OpenBatch(
                new BatchDefinition(Label.of("import"), reports, Item.of("x"), 60_000, Optional.empty()).withAlways()));
        enableAccessControl();
        elect(Duration.ZERO);
        cluster.as("root");
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(1L);
        assertThat(cluster.list(QueueRef.of(reports), ItemFilter.ALL)).hasSize(1);

        assertThat(add(HOURLY)).isOne();
        assertThat(listed().get(0).creator()).isEqualTo("root");
    }

    @Test
    void theOwnerOfAnotherQueueCanNeitherSeeNorChangeIt() {
        add(HOURLY);
        cluster.apply(Rig.create("other"));
        enableAccessControl();
        grant("ben", "manage,push,read", "other");
        cluster.as("ben");
        ScheduleDefinition own = new ScheduleDefinition("report", HOURLY, Label.of("other"), Item.of("y"));
        assertThat(listed()).isEmpty();
        assertThat(reason(cluster.ask(new AddSchedule(own, true)))).isEqualTo(Reason.ACCESS_DENIED);
        assertThat(((Outcome.Rejected) cluster.ask(new RemoveSchedule("report"))).hint())
                .isEqualTo("'ben' needs the right 'manage' on the queue of schedule 'report'");
    }

    @Test
    void aRestoredClusterPushesOnceForTheTimeSinceItsBackup() throws IOException {
        add(HOURLY);
        lead(ofHours(2));
        cluster = ItemRig.restored(cluster.rig.snapshot());
        cluster.now = START.plus(ofDays(2));
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(1L, 2L, 48L, 49L);
    }

    private long pause() {
        return cluster.call(ScheduleOps.PAUSE_SCHEDULE, new QueueCommand.PauseSchedule("report"));
    }

    private long resume() {
        return cluster.call(ScheduleOps.RESUME_SCHEDULE, new QueueCommand.ResumeSchedule("report"));
    }

    @Test
    void aPausedOnePushesNothingAndDoesNotCatchUp() {
        cluster = ItemRig.at(Level.EIGHTH);
        add(HOURLY);
        lead(ofHours(1));
        cluster.after(ofHours(1));
        List<Step> plannedBefore = steps();

        assertThat(List.of(pause(), pause())).containsExactly(1L, 0L);
        order(plannedBefore);
        lead(ofMinutes(150));
        assertThat(listed().get(0)).matches(info -> info.paused() && info.next().isEmpty());

        assertThat(List.of(resume(), resume())).containsExactly(1L, 0L);
        order(plannedBefore);
        assertThat(listed().get(0).next()).startsWith(START.plus(ofHours(5)));
        lead(ofHours(2));
        assertThat(plannedBefore).hasSize(1);
        assertThat(pushedHours()).containsExactly(1L, 5L, 6L);
    }

    @Test
    void thePauseOutlastsReplacementsARestartAndARestoreButNotARemoval() throws IOException {
        cluster = ItemRig.at(Level.EIGHTH);
        add(HOURLY);
        lead(ofHours(1));
        pause();

        assertThat(add(HOURLY)).isZero();
        cluster.apply(new AddSchedule(schedule("report", HOURLY, "y"), true));
        elect(ofHours(1));
        cluster.apply(new AddSchedule(schedule("report", AT_NINE, "y"), true, true));
        cluster = ItemRig.restored(cluster.rig.snapshot());
        cluster.now = START.plus(ofDays(2));
        lead(ofHours(2));
        assertThat(listed().get(0).paused()).isTrue();
        assertThat(pushedHours()).containsExactly(1L);

        cluster.apply(new RemoveSchedule("report"));
        cluster.assertRefuses(new QueueCommand.ResumeSchedule("report"), Reason.NO_SUCH_SCHEDULE, "'report'");
        add(HOURLY);
        assertThat(listed().get(0).paused()).isFalse();
    }

    @Test
    void aWrongClockAtAPauseOrAResumeDoesNotStopIt() throws IOException {
        cluster = ItemRig.at(Level.EIGHTH);
        add(HOURLY);
        elect(ofDays(3_650));
        lead(Duration.ZERO);
        pause();
        elect(ofDays(-3_650).plusMinutes(150));
        resume();
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(87_600L, 3L);

        pause();
        elect(ofDays(400));
        resume();
        elect(ofDays(-400));
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(87_600L, 3L, 4L);
    }

    @Test
    void aJumpOfTheClockAfterAResumeDoesNotLeadBackIntoThePause() throws IOException {
        cluster = ItemRig.at(Level.EIGHTH);
        add(HOURLY);
        lead(ofHours(1));
        pause();
        elect(ofHours(2).plusMinutes(30));
        resume();

        elect(ofDays(400));
        lead(Duration.ZERO);
        elect(ofDays(-400));
        lead(ofHours(1));

        assertThat(pushedHours()).containsExactly(1L, 9_603L, 4L);
    }

    @Test
    void aPausedOneDoesNotCountAsFailing() {
        cluster = ItemRig.at(Level.EIGHTH);
        add(HOURLY);
        cluster.apply(new QueueCommand.Destroy(JOBS, false));
        lead(ofHours(1));
        assertThat(cluster.rig.queues.storedSchedules()).allMatch(StoredSchedule::isFailing);
        pause();
        assertThat(cluster.rig.queues.storedSchedules()).noneMatch(StoredSchedule::isFailing);
    }

    @Test
    void anEqualOneChangesNothingAndAReplacementLosesNoDueTime() {
        assertThat(List.of(add(HOURLY), add(HOURLY))).containsExactly(1L, 0L);
        cluster.after(ofHours(1));
        ScheduleDefinition other = schedule("report", HOURLY, "y");
        assertThat(reason(cluster.ask(new AddSchedule(other, false)))).isEqualTo(Reason.SCHEDULE_EXISTS);
        cluster.apply(new AddSchedule(other, true));
        lead(Duration.ZERO);
        assertThat(cluster.states()).containsExactly("y ready");
    }

    @Test
    void theMostSchedulesWithTheLargestItemsAreListedInPagesAndCounted() {
        cluster.apply(Rig.create("jobs"));
        long before = cluster.rig.queues.heldBytes();
        String item = "x".repeat(ScheduleDefinition.MAX_ITEM_BYTES);
        for (int i = 0; i < ScheduleDefinition.MAX_SCHEDULES; i++) {
            cluster.apply(new AddSchedule(schedule("s" + i, AT_NINE, item), false));
        }
        assertThat(reason(cluster.ask(new AddSchedule(schedule("more", HOURLY, ""), false))))
                .isEqualTo(Reason.LIMIT_EXCEEDED);
        assertThat(cluster.rig.queues.heldBytes()).isGreaterThan(before + 1_000L * item.length());

        List<String> names = new ArrayList<>();
        for (Optional<ListSchedules> query = Optional.of(ListSchedules.FIRST); query.isPresent(); ) {
            ScheduleInfo.Page page = cluster.query(ScheduleOps.LIST_SCHEDULES, query.get());
            page.schedules().forEach(info -> names.add(info.definition().name()));
            query = page.next();
        }
        assertThat(names)
                .hasSize(ScheduleDefinition.MAX_SCHEDULES)
                .doesNotHaveDuplicates()
                .isSorted();
        names.forEach(name -> cluster.apply(new RemoveSchedule(name)));
        assertThat(cluster.rig.queues.heldBytes()).isEqualTo(before);
    }

    @Test
    void aZoneThatTheLeaderDoesNotKnowStopsOnlyItsSchedule() {
        cluster.apply(new AddSchedule(schedule("later", Timetable.cron("* * * * *", "Mars/Olympus"), ""), false));
        add(HOURLY);
        lead(ofHours(1));
        assertThat(pushedHours()).containsExactly(1L);
        assertThat(listed().get(0).next()).isEmpty();
        assertThat(warnings).singleElement().asString().contains("'later'", "Mars/Olympus");
    }

    /** As in a sequencer group. */
    @Test
    void withoutATimeOfDayThereAreNone() {
        Rig group = new Rig();
        group.deliver(Rig.founding(), Rig.raiseLevel());
        SessionId session = group.open();
        group.command(session, 1, 0, Rig.create("jobs"));
        assertThat(List.of(
                        group.command(session, 2, 1, new AddSchedule(schedule("report", HOURLY, ""), false)),
                        group.command(session, 3, 2, new RemoveSchedule("report")),
                        group.one(Envelope.read(Machine.QUEUE, QueueOps.encode(ListSchedules.FIRST)))))
                .extracting(SchedulesTest::reason)
                .containsOnly(Reason.NOT_YET);
    }
}
