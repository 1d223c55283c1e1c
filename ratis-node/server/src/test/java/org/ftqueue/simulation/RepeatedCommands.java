package org.ftqueue.simulation;

import static org.ftqueue.simulation.FullCluster.BATCH;
import static org.ftqueue.simulation.FullCluster.DEAD;
import static org.ftqueue.simulation.FullCluster.HOLD_MILLIS;
import static org.ftqueue.simulation.FullCluster.JOBS;
import static org.ftqueue.simulation.FullCluster.LABEL;
import static org.ftqueue.simulation.FullCluster.OTHER;

import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.SqsOps;

/** For each type of command, a round that takes much space with it. A round gets its number. */
final class RepeatedCommands {
    static final Map<Class<?>, ObjIntConsumer<FullCluster>> ROUNDS = new LinkedHashMap<>();

    private static final byte[] BODY = new byte[1_000];
    private static final QueueCommand.Take TAKE = new QueueCommand.Take(List.of(JOBS), BATCH, HOLD_MILLIS);

    static {
        plain(round -> new QueueCommand.Create(Label.of(round)));
        plain(round -> new QueueCommand.Destroy(QueueRef.of(Label.of(round)), false));
        plain(round -> new QueueCommand.Purge(OTHER));
        plain(round -> new QueueCommand.Push(OTHER, Collections.nCopies(5, BODY)));
        plain(round -> new QueueCommand.PushForIds(new QueueCommand.Push(
                OTHER, List.of(BODY), new PushOptions(HOLD_MILLIS, Optional.of(Label.of(round)), HOLD_MILLIS))));
        plain(round -> new QueueCommand.Pop(JOBS, BATCH, false));
        plain(round -> new QueueCommand.Move(JOBS, OTHER, BATCH));
        plain(round -> TAKE);
        plain(round -> new QueueCommand.TakeItems(TAKE, "w".repeat(128)));
        plain(round -> new QueueCommand.SetLimits(QueueLimits.DEFAULT));
        plain(round -> new QueueCommand.ChangeLimits(
                OptionalInt.of(100_000 + round), OptionalLong.empty(), OptionalLong.empty()));
        plain(round -> new QueueCommand.SetOptions(JOBS, new QueueOptions(round, Optional.empty())));
        plain(round -> QueueCommand.Configure.pace(JOBS, Rate.NONE, 10_000 + round));
        plain(round -> new QueueCommand.Pause(JOBS));
        plain(round -> new QueueCommand.Resume(JOBS));
        plain(round -> new QueueCommand.SkipLost(JOBS));
        plain(round -> new QueueCommand.ChangeClaims(QueueCommand.ChangeClaims.Change.ADOPT_RESTORED));
        ROUNDS.put(QueueCommand.OpenOutbox.class, (full, round) -> {
            Label checkpoint = Label.of("ftq.outbox." + HexFormat.of().toHexDigits((long) round));
            if (full.succeeds(new QueueCommand.Create(checkpoint))) {
                full.succeeds(new QueueCommand.OpenOutbox(checkpoint, Label.of("d".repeat(200)), false));
            }
        });
        plain(round -> new QueueCommand.ForgetKey(JOBS, Label.of(round)));
        plain(round -> new QueueCommand.AddSchedule(
                new ScheduleDefinition("s" + round, new Timetable.Every(86_400_000), LABEL, BODY), false));
        plain(round -> new QueueCommand.RemoveSchedule("s" + round));
        plain(round -> new QueueCommand.PauseSchedule("s" + round));
        plain(round -> new QueueCommand.ResumeSchedule("s" + round));
        plain(round -> new QueueCommand.DeleteItems(
                JOBS,
                IntStream.range(5 * round, 5 * round + 5)
                        .mapToObj(number -> ItemId.parse("1-" + 2 * number))
                        .toList()));

        settling(QueueCommand.Acknowledge::new);
        settling(QueueCommand.Reject::new);
        settling(lease -> new QueueCommand.Release(lease, HOLD_MILLIS));
        settling(lease -> new QueueCommand.Extend(lease, 2 * HOLD_MILLIS));
        settling(RepeatedCommands::failure);
        settling(QueueCommand.AcknowledgeUnkept::new);
        settling(RepeatedCommands::checkpoint);
        settling(lease -> new QueueCommand.AcknowledgeAndKeep(lease, Optional.of(new byte[2_000])));
        ROUNDS.put(
                RememberedPush.class,
                (full, round) -> full.take(JOBS)
                        .forEach(job -> full.succeeds(new RememberedPush(
                                job.lease(), new CallDigest(0, round), new QueueCommand.Push(OTHER, List.of(BODY))))));
        plain(round -> new Cancel(JOBS, List.of(ItemId.parse("1-" + (10 * round + 5)))));
        ROUNDS.put(IfUnchanged.class, (full, round) -> {
            List<QueuedItem> dead = deadLetters(full);
            if (!dead.isEmpty()) {
                Seen.Jobs seen = new Seen.Jobs(dead.stream().map(Seen.Job::of).toList());
                full.succeeds(new IfUnchanged(seen, new QueueCommand.RetryItems(JOBS, seen.ids())));
            }
        });
        ROUNDS.put(Repair.class, (full, round) -> repair(full));
        ROUNDS.put(RetryFromStart.class, (full, round) -> {
            List<TakenItem> items = full.take(JOBS);
            if (full.settle(items, lease -> Stream.of(checkpoint(lease), failure(lease)))) {
                full.succeeds(new RetryFromStart(
                        JOBS, items.stream().map(taken -> taken.item().id()).toList()));
            }
        });
        ROUNDS.put(QueueCommand.AcknowledgeWith.class, (full, round) -> {
            full.succeeds(QueueCommand.Configure.keepDone(JOBS, PushOptions.MAX_MILLIS));
            full.settle(full.take(JOBS), lease -> Stream.of(new QueueCommand.AcknowledgeWith(lease, new byte[2_000])));
        });
        ROUNDS.put(QueueCommand.OpenBatch.class, RepeatedCommands::openBatch);
        ROUNDS.put(QueueCommand.CloseBatch.class, (full, round) -> {
            openBatch(full, round);
            full.succeeds(new QueueCommand.CloseBatch(Label.of(round)));
        });
        ROUNDS.put(QueueCommand.CloseBatchAlways.class, (full, round) -> {
            openBatch(full, round);
            full.succeeds(new QueueCommand.CloseBatchAlways(Label.of(round)));
        });
        plain(round -> new QueueCommand.RemoveBatch(Label.of(round)));
        ROUNDS.put(
                SendOnce.class,
                (full, round) -> full.succeeds(new QueueCommand.Transaction(
                        List.of(new SendOnce(2L * round + 1, 1, true), new QueueCommand.CloseBatch(Label.of(round))))));
        ROUNDS.put(QueueCommand.SetGroup.class, RepeatedCommands::addGroups);
        plain(round -> new QueueCommand.UnsetGroup(OTHER, longName(round)));
        onNewGroups(group -> new PauseGroup(OTHER, group));
        onNewGroups(group -> new ResumeGroup(OTHER, group));
        onNewGroups(group -> new PurgeGroup(OTHER, group, GroupStep.FIRST));
        onNewGroups(group -> new MoveGroup(OTHER, group, JOBS, BATCH, GroupStep.FIRST));
        ROUNDS.put(
                QueueCommand.Transaction.class,
                (full, round) -> full.settle(
                        full.take(JOBS),
                        lease -> Stream.of(
                                new QueueCommand.Acknowledge(lease),
                                new QueueCommand.Push(
                                        OTHER, List.of(BODY, new byte[1]), PushOptions.NONE.delayedBy(HOLD_MILLIS)))));
        ROUNDS.put(QueueCommand.RetryItems.class, (full, round) -> {
            List<TakenItem> items = full.take(JOBS);
            if (full.settle(items, lease -> Stream.of(failure(lease)))) {
                full.succeeds(new QueueCommand.RetryItems(
                        JOBS, items.stream().map(taken -> taken.item().id()).toList()));
            }
        });

        plain(round -> new SqsCommands.SqsSetQueue(
                Label.of(round),
                "t" + round,
                true,
                Map.of(),
                Optional.empty(),
                Map.of("tag", "v".repeat(200)),
                List.of()));
        plain(round -> new SqsCommands.SqsClear(Label.of("other"), "t" + round, false));
        plain(round -> new SqsCommands.SqsSend(
                Label.of("other"),
                "t" + round,
                List.of(new SqsCommands.Message(BODY, Attributes.NONE, BODY.length, 5, Optional.empty(), "", false))));
        plain(round -> new SqsCommands.PushJobs(
                Label.of("other"),
                "t" + round,
                List.of(new QueueCommand.Push(
                        QueueRef.of(Label.of("other")), List.of(BODY), PushOptions.NONE.delayedBy(5_000))),
                0));
        plain(RepeatedCommands::receive);
        plain(round -> new SqsCommands.SqsCancelMove(DEAD, round));
        receiving(
                SqsCommands.SqsSettle.class,
                got -> new SqsCommands.SqsSettle(
                        LABEL,
                        "",
                        got.deliveries().stream()
                                .map(each -> new SqsCommands.Change(got.epoch(), each.lease(), 10))
                                .toList()));
        receiving(
                SqsCommands.SqsDelete.class,
                got -> new SqsCommands.SqsDelete(
                        LABEL,
                        got.deliveries().stream()
                                .map(each -> new SqsCommands.Handle(got.epoch(), each.lease(), Optional.empty()))
                                .toList()));
        ROUNDS.put(SqsCommands.SqsStartMove.class, (full, round) -> {
            full.settle(full.take(JOBS), lease -> Stream.of(failure(lease)));
            full.succeeds(new SqsCommands.SqsStartMove(DEAD, "t" + round, Optional.empty(), 0));
        });
    }

    private RepeatedCommands() {}

    /** Returns a command that makes a dead letter, or a retry for every other item, with a long reason. */
    static QueueCommand failure(Lease lease) {
        boolean dead = lease.item() % 2 == 0;
        return new GiveBack(
                lease,
                dead ? GiveBack.How.REJECT : GiveBack.How.RELEASE,
                dead ? 0 : HOLD_MILLIS,
                lease + "x".repeat(900));
    }

    private static QueueCommand checkpoint(Lease lease) {
        return Checkpoint.of(lease, "step " + lease.delivery(), "1".repeat(1_000));
    }

    /** Dead letters come back with longer bodies. */
    /** Makes dead letters, and lists them. */
    private static List<QueuedItem> deadLetters(FullCluster full) {
        full.settle(full.take(JOBS), lease -> Stream.of(failure(lease)));
        return full.client.call(new QueueCommand.Query.Items(
                                JOBS, ItemFilter.ALL.in(ItemState.DEAD), Optional.empty(), BATCH, 0))
                        instanceof Outcome.Applied page
                ? ItemOps.ITEMS.decodeReply(page.reply()).items()
                : List.of();
    }

    private static void repair(FullCluster full) {
        List<Repair.Target> jobs = deadLetters(full).stream()
                .map(job -> new Repair.Target(SeenJob.of(job), new byte[4_000]))
                .toList();
        if (!jobs.isEmpty()) {
            full.succeeds(new Repair(JOBS, Repair.Action.RETRY, jobs));
        }
    }

    /** The batch has the largest follow-up, and a unique member that grows. */
    private static void openBatch(FullCluster full, int round) {
        Label name = Label.of(round);
        full.succeeds(
                new QueueCommand.OpenBatch(new BatchDefinition(name, LABEL, new byte[BatchDefinition.MAX_ITEM_BYTES])
                        .within(Duration.ofMillis(HOLD_MILLIS))));
        full.succeeds(new QueueCommand.Push(
                OTHER, List.of(new byte[1]), PushOptions.NONE.uniqueBy(name).inBatch(name)));
        full.succeeds(new QueueCommand.Push(OTHER, List.of(BODY), PushOptions.NONE.replacing(name)));
    }

    /** New groups with long names get overrides and items, in a queue that is made fair if it is empty. */
    private static void addGroups(FullCluster full, int round) {
        full.succeeds(QueueCommand.Configure.fairness(OTHER, Fairness.Change.NONE.withFair(true)));
        for (int group = 5 * round; group < 5 * round + 5; group++) {
            full.succeeds(new QueueCommand.SetGroup(OTHER, longName(group), GroupOverrides.NONE.withPriority(1)));
            full.succeeds(new QueueCommand.Push(
                    OTHER, Collections.nCopies(BATCH, new byte[1]), PushOptions.NONE.inGroup(longName(group))));
        }
    }

    private static void onNewGroups(Function<Label, QueueCommand> command) {
        ROUNDS.put(command.apply(longName(0)).getClass(), (full, round) -> {
            addGroups(full, round);
            full.succeeds(command.apply(longName(5 * round)));
        });
    }

    /** Resumes the groups that so many rounds of {@link PauseGroup} have paused. A full cluster must accept that. */
    static void resumeGroups(FullCluster full, int rounds) {
        for (int round = 0; round < rounds; round++) {
            full.client.insist(new ResumeGroup(OTHER, longName(5 * round)));
        }
    }

    private static Label longName(int number) {
        return Label.of(number + "g".repeat(250));
    }

    private static QueueCommand receive(int round) {
        return new SqsCommands.SqsReceive(LABEL, "t" + round, SqsCommands.MAX_BATCH, 5, "sdk");
    }

    private static void plain(IntFunction<QueueCommand> command) {
        ROUNDS.put(command.apply(0).getClass(), (full, round) -> full.succeeds(command.apply(round)));
    }

    private static void settling(Function<Lease, QueueCommand> step) {
        ROUNDS.put(
                step.apply(new Lease(1, 0, 1)).getClass(),
                (full, round) -> full.settle(full.take(JOBS), step.andThen(Stream::of)));
    }

    private static void receiving(Class<?> type, Function<SqsReplies.Received, QueueCommand> then) {
        ROUNDS.put(type, (full, round) -> {
            if (full.client.call(receive(round)) instanceof Outcome.Applied got) {
                full.succeeds(then.apply(SqsOps.RECEIVE.decodeReply(got.reply())));
            }
        });
    }
}
