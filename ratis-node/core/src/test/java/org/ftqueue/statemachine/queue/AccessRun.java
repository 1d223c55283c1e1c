package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.QueueModelTest.write;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.access.AccessStateMachine;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.StateMachine.Reading;

/** One seed of {@link AccessModelTest}. */
final class AccessRun {
    private static final int COMMANDS = 1_000;

    private static final List<Identity> CALLERS = List.of(
            Identity.client("ann"),
            Identity.client("ben"),
            Identity.client("cal"),
            Identity.client("n1"),
            Identity.node("n1"),
            Identity.UNKNOWN);

    /** Labels are 0 to 5, and those with .dead behind them. */
    private static final List<String> PATTERNS = List.of("*", "?", "1", "2", "\\3", "4*", "*5", "x*", "\\*");

    private record Given(String name, Right right, String pattern) {}

    private record Lockout(String name, long nanos) {}

    private final long seed;
    private final Random random;
    private final RandomCommands commands;
    private final List<Given> given = new ArrayList<>();
    private final QueueStateMachine open = machine();
    private final QueueStateMachine guarded = machine();
    private QueueStateMachine labelled = open;
    private AccessStateMachine access = new AccessStateMachine();

    /** Knows the callers' names, which items remember, and lets each of them do everything. */
    private final AccessStateMachine lenient = lenient();

    private final Map<Lease, Identity> holders = new HashMap<>();
    private final List<Lockout> lockouts = new ArrayList<>();
    private final BatchRights batches = new BatchRights(this::has, query -> now(open, query, null));
    private boolean enabled;
    private long stampNanos;
    private Position at = Position.NONE;

    AccessRun(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.commands = new RandomCommands(random, 6);
    }

    private static QueueStateMachine machine() {
        QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
        machine.setLevel(Level.NEWEST);
        return machine;
    }

    private static AccessStateMachine lenient() {
        AccessStateMachine all = new AccessStateMachine();
        Stream.concat(
                        CALLERS.stream()
                                .filter(caller -> caller.kind() == Identity.Kind.CLIENT)
                                .map(caller -> new AccessCommand.Grant(
                                        new AccessGrant(caller.name(), Rights.of(Right.ADMIN), "*"))),
                        Stream.of(new AccessCommand.Enable()))
                .forEach(command ->
                        all.apply(new Position(1, 0), 0, Optional.of(CALLERS.get(0)), AccessCodec.encode(command)));
        return all;
    }

    void run(Set<String> seen) throws IOException {
        for (int i = 1; i <= COMMANDS; i++) {
            at = new Position(i, 0);
            long nanos = random.nextInt(3) == 0 ? random.nextLong(1_000_000_000) : 0;
            stampNanos += nanos;
            long dayMillis = commands.dayMillisAfter(nanos);
            open.entryBegins(0, 0, dayMillis);
            guarded.entryBegins(0, 0, dayMillis);
            access.entryBegins(stampNanos, stampNanos - nanos, stampNanos, Level.NEWEST);
            open.timePasses(stampNanos, name -> excusedBeforeNanos(name, seen));
            guarded.timePasses(stampNanos, access::excusedBeforeNanos);
            open.runTasks(creator -> access.permissionsOfCreator(creator, Level.NEWEST));
            guarded.runTasks(creator -> access.permissionsOfCreator(creator, Level.NEWEST));
            batches.checkFollowUps(seed, seen);
            if (random.nextInt(5) == 0) {
                changeRules(seen);
            }
            Identity caller = CALLERS.get(random.nextInt(CALLERS.size()));
            QueueCommand command = commands.command(Level.NEWEST);
            boolean allowed = may(caller, command);
            byte[] bytes = QueueOps.encode(command);
            Outcome outcome = guarded.apply(at, stampNanos, bytes, access.permissions(Optional.of(caller)));
            if (allowed && batches.forbidsMembers(caller, command, outcome)) {
                allowed = false;
                seen.add("member denied");
            }
            // With all rights, this caller would become the creator of the batch.
            boolean onlyCloses = BatchRights.closedBy(command)
                    .filter(name -> !batches.has(caller, Right.PUSH, name))
                    .isPresent();
            Permissions named = enabled && !onlyCloses && !caller.equals(Identity.UNKNOWN)
                    ? lenient.permissions(Optional.of(caller))
                    : Permissions.ALL;
            check(caller, command, allowed, outcome, allowed ? open.apply(at, stampNanos, bytes, named) : null, seen);
            if (outcome instanceof Outcome.Applied applied) {
                commands.answered(command, applied.reply());
                batches.applied(enabled ? caller : Identity.UNKNOWN, command);
                RandomCommands.forEachStep(command, applied.reply(), (step, reply) -> noteHolder(caller, step, reply));
            }
            batches.checkFollowUps(seed, seen);
            list(caller, seen);
            askAboutJobs(caller, seen);
            Query query = commands.query();
            check(caller, query, may(caller, query), now(guarded, query, caller), now(open, query, null), seen);
        }
        assertThat(write(guarded.freeze())).as("seed %s", seed).isEqualTo(write(open.freeze()));
    }

    private void noteHolder(Identity caller, QueueCommand step, byte[] reply) {
        if (enabled) {
            RandomCommands.leasesIn(step, reply).forEach(lease -> holders.put(lease, caller));
        }
    }

    /** A listing of all states has the dead letters only for a caller who may read their queue. */
    private void list(Identity caller, Set<String> seen) {
        Query.Items drawn = commands.listing(Level.NEWEST);
        Query.Items query = new Query.Items(drawn.queue(), drawn.filter(), Optional.empty(), Query.MAX_PAGE, 9);
        boolean seesDead = deadLettersOf(query.queue()).stream().allMatch(dead -> has(caller, Right.READ, dead));
        boolean allowed = has(caller, Right.READ, query.queue())
                && (seesDead || !query.filter().state().equals(Optional.of(ItemState.DEAD)));
        Outcome expected = now(open, query, null);
        if (expected instanceof Outcome.Applied applied) {
            List<QueuedItem> items = ItemCodec.decodePage(applied.reply()).items();
            items.forEach(item -> commands.saw(query.queue(), item.id()));
            List<QueuedItem> visible = items.stream()
                    .filter(item -> seesDead || item.cancelled() || item.state() != ItemState.DEAD)
                    .toList();
            expected = new Outcome.Applied(at, ItemReplies.page(new ItemPage(visible, Optional.empty())));
        }
        check(caller, query, allowed, now(guarded, query, caller), expected, seen);
    }

    private void askAboutJobs(Identity caller, Set<String> seen) {
        Query query = at.index() % 8 == 0 ? commands.groupQuery() : commands.jobQuery();
        Outcome expected = now(open, query, null);
        boolean allowed = true;
        if (query instanceof Query.Status status) {
            allowed = has(caller, Right.READ, status.queue())
                    && item(status.queue(), status.id()).stream()
                            .allMatch(item -> has(caller, Right.READ, QueueRef.of(item.queue())));
        } else if (query instanceof Query.ShowBatch show) {
            allowed = batches.has(caller, Right.READ, show.name());
        } else if (query instanceof Query.ListGroups list) {
            allowed = has(caller, Right.READ, list.queue());
            Query hold = new Query.HoldOfGroup(list.queue(), Label.of("unused"));
            boolean mayAsk = allowed || has(caller, Right.TAKE, list.queue());
            check(caller, hold, mayAsk, now(guarded, hold, caller), now(open, hold, null), seen);
        } else if (query instanceof Query.Describe describe) {
            allowed = has(caller, Right.READ, describe.queue());
        } else {
            expected = new Outcome.Applied(at, batches.visible(caller, expected));
        }
        check(caller, query, allowed, now(guarded, query, caller), expected, seen);
    }

    private Outcome now(QueueStateMachine machine, Query query, Identity caller) {
        byte[] bytes = QueueOps.encode(query);
        Reading reading = caller == null
                ? machine.read(at, bytes)
                : machine.read(at, bytes, access.permissions(Optional.of(caller)));
        return reading instanceof Reading.Later later ? later.evaluation().get() : ((Reading.Now) reading).outcome();
    }

    private void check(
            Identity caller, Object asked, boolean allowed, Outcome outcome, Outcome expected, Set<String> seen) {
        String answer = allowed ? text(outcome) : text(outcome).split(":")[0];
        assertThat(answer)
                .as("seed %s at %s: %s %s with %s", seed, at, caller, asked, given)
                .isEqualTo(allowed ? text(expected) : Reason.ACCESS_DENIED.name());
        seen.add(asked.getClass().getSimpleName() + (allowed ? "" : " denied"));
    }

    private static String text(Outcome outcome) {
        return outcome instanceof Outcome.Applied applied
                ? outcome + HexFormat.of().formatHex(applied.reply())
                : outcome.toString();
    }

    // ---- the rules, told in the dumbest way

    private boolean has(Identity caller, Right right, QueueRef queue) {
        Optional<String> label = label(queue);
        return isAdmin(caller)
                || label.isEmpty()
                || caller.kind() == Identity.Kind.CLIENT
                        && given.stream()
                                .anyMatch(each -> each.name().equals(caller.name())
                                        && each.right() == right
                                        && fits(each.pattern(), label.get()));
    }

    private void noteLockout(String name) {
        lockouts.add(new Lockout(name, stampNanos));
    }

    private long excusedBeforeNanos(String name, Set<String> seen) {
        long nanos = lockouts.stream()
                .filter(each -> name.isEmpty() || name.equals(each.name()))
                .mapToLong(each -> each.nanos() + 1)
                .max()
                .orElse(0);
        seen.add(nanos > 0 ? "holder once locked out" : "holder never locked out");
        return nanos;
    }

    private boolean hasAny(Identity caller, QueueRef queue) {
        return Stream.of(Right.READ, Right.PUSH, Right.TAKE, Right.MANAGE).anyMatch(right -> has(caller, right, queue));
    }

    private boolean isAdmin(Identity caller) {
        return !enabled
                || caller.kind() == Identity.Kind.NODE
                || caller.kind() == Identity.Kind.CLIENT && given.contains(new Given(caller.name(), Right.ADMIN, "*"));
    }

    private static boolean fits(String pattern, String label) {
        // What a backslash protects is a digit or a star.
        return label.matches(pattern.replace("\\*", "[*]")
                .replace("\\", "")
                .replaceAll("(?<!\\[)[*]", ".*")
                .replace('?', '.'));
    }

    private Optional<String> label(QueueRef queue) {
        if (queue instanceof QueueRef.ByLabel named) {
            return Optional.of(named.label().toString());
        }
        return details(queue).map(details -> details.summary().label().toString());
    }

    private Optional<QueueDetails> details(QueueRef queue) {
        return now(labelled, new Query.Details(queue), null) instanceof Outcome.Applied applied
                ? Optional.of(QueueReplies.decodeDetails(applied.reply()))
                : Optional.empty();
    }

    private Optional<QueueRef> deadLettersOf(QueueRef queue) {
        return details(queue)
                .flatMap(details ->
                        details.options().deadLettersOf(details.summary().label()))
                .<QueueRef>map(QueueRef::of)
                .filter(dead -> open.idOf(dead).isPresent());
    }

    /** Returns what the command would answer, and changes nothing. */
    private Outcome tried(QueueCommand command) {
        return copy().apply(at, 0, QueueOps.encode(command));
    }

    private QueueStateMachine copy() {
        QueueStateMachine copy = machine();
        try {
            copy.restore(new DataInputStream(new ByteArrayInputStream(write(open.freeze()))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return copy;
    }

    private Optional<QueuedItem> item(QueueRef queue, ItemId id) {
        Query query = new Query.Items(queue, ItemFilter.ALL.withId(id), Optional.empty(), 1, 0);
        return now(open, query, null) instanceof Outcome.Applied page
                ? ItemCodec.decodePage(page.reply()).items().stream().findFirst()
                : Optional.empty();
    }

    private boolean mayDelete(Identity caller, QueueRef queue, ItemId id) {
        return item(queue, id).stream().allMatch(item -> has(caller, Right.MANAGE, QueueRef.of(item.queue())));
    }

    /** Whether an item is a dead letter that a retry would move shows when it is tried on a copy. */
    private boolean mayRetry(Identity caller, QueueRef queue, ItemId id) {
        QueuedItem item = item(queue, id).orElse(null);
        if (item == null) {
            return true;
        }
        boolean moves = !(tried(new QueueCommand.RetryItems(queue, List.of(id))) instanceof Outcome.Applied done)
                || ItemCodec.decodeStates(done.reply()).contains(Optional.of(ItemState.DEAD));
        if (!moves) {
            return true;
        }
        QueueRef target = item.state() == ItemState.DEAD
                ? queue
                : QueueRef.of(item.failure().orElseThrow().queue());
        return has(caller, Right.TAKE, QueueRef.of(item.queue())) && has(caller, Right.PUSH, target);
    }

    /** A holder is known by its name. */
    private boolean onlyUndoes(Identity caller, QueueCommand.GiveBack back) {
        return back.equals(new QueueCommand.GiveBack(back.lease(), QueueCommand.GiveBack.How.UNCOUNTED, 0, ""))
                && holders.containsKey(back.lease())
                && holders.get(back.lease()).name().equals(caller.name())
                && tried(back) instanceof Outcome.Applied;
    }

    private boolean may(Identity caller, QueueCommand command) {
        if (command instanceof QueueCommand.Push push) {
            return has(caller, Right.PUSH, push.queue());
        } else if (command instanceof QueueCommand.Pop pop) {
            return has(caller, Right.TAKE, pop.queue());
        } else if (command instanceof QueueCommand.Take take) {
            return take.queues().stream().allMatch(queue -> has(caller, Right.TAKE, queue));
        } else if (command instanceof QueueCommand.PushForIds push) {
            return may(caller, push.push());
        } else if (command instanceof RememberedPush push) {
            return may(caller, push.push())
                    && has(caller, Right.TAKE, QueueRef.of(push.lease().queueId()));
        } else if (command instanceof QueueCommand.AddSchedule add) {
            QueueRef queue = QueueRef.of(add.schedule().queue());
            return has(caller, Right.MANAGE, queue)
                    && has(caller, Right.PUSH, queue)
                    && (!add.replace()
                            || may(
                                    caller,
                                    new QueueCommand.RemoveSchedule(
                                            add.schedule().name())));
        } else if (command instanceof QueueCommand.PauseSchedule pause) {
            return may(caller, new QueueCommand.RemoveSchedule(pause.name()));
        } else if (command instanceof QueueCommand.ResumeSchedule resume) {
            return may(caller, new QueueCommand.RemoveSchedule(resume.name()));
        } else if (command instanceof QueueCommand.RemoveSchedule remove) {
            return open.storedSchedules().stream()
                    .filter(each -> each.definition().name().equals(remove.name()))
                    .allMatch(each -> has(
                            caller, Right.MANAGE, QueueRef.of(each.definition().queue())));
        } else if (command instanceof QueueCommand.OpenBatch opening) {
            return batches.mayOpen(caller, opening.batch());
        } else if (command instanceof QueueCommand.CloseBatch close) {
            return batches.has(caller, Right.MANAGE, close.name());
        } else if (command instanceof QueueCommand.CloseBatchAlways close) {
            return batches.has(caller, Right.MANAGE, close.name());
        } else if (command instanceof QueueCommand.RemoveBatch remove) {
            return batches.has(caller, Right.MANAGE, remove.name());
        } else if (command instanceof QueueCommand.SetGroup set) {
            return has(caller, Right.MANAGE, set.queue());
        } else if (command instanceof MoveGroup move) {
            return has(caller, Right.TAKE, move.queue()) && has(caller, Right.PUSH, move.to());
        } else if (command instanceof GroupCommand onGroup) {
            return has(caller, Right.MANAGE, onGroup.queue());
        } else if (command instanceof QueueCommand.UnsetGroup unset) {
            return has(caller, Right.MANAGE, unset.queue());
        } else if (command instanceof QueueCommand.ForgetKey forget) {
            return has(caller, Right.PUSH, forget.queue());
        } else if (command instanceof QueueCommand.TakeItems take) {
            return may(caller, take.take());
        } else if (command instanceof QueueCommand.Pause pause) {
            return has(caller, Right.MANAGE, pause.queue());
        } else if (command instanceof QueueCommand.SkipLost skip) {
            return has(caller, Right.MANAGE, skip.queue());
        } else if (command instanceof QueueCommand.Resume resume) {
            return has(caller, Right.MANAGE, resume.queue());
        } else if (command instanceof QueueCommand.Configure change) {
            return change.options()
                    .or(() -> change.singleOptions()
                            .deadLetters()
                            .map(label -> change.optionsAfter(QueueOptions.DEFAULT)))
                    .map(options -> may(caller, new QueueCommand.SetOptions(change.queue(), options)))
                    .orElse(has(caller, Right.MANAGE, change.queue()));
        } else if (command instanceof QueueCommand.DeleteItems delete) {
            return has(caller, Right.MANAGE, delete.queue())
                    && delete.ids().stream().allMatch(id -> mayDelete(caller, delete.queue(), id));
        } else if (command instanceof QueueCommand.RetryItems retry) {
            return has(caller, Right.MANAGE, retry.queue())
                    && retry.ids().stream().allMatch(id -> mayRetry(caller, retry.queue(), id));
        } else if (command instanceof IfUnchanged guarded) {
            return may(caller, guarded.command());
        } else if (command instanceof Repair repair) {
            return may(
                    caller,
                    repair.action().deletes()
                            ? new QueueCommand.DeleteItems(repair.queue(), repair.ids())
                            : new QueueCommand.RetryItems(repair.queue(), repair.ids()));
        } else if (command instanceof RetryFromStart retry) {
            return may(caller, new QueueCommand.RetryItems(retry.queue(), retry.ids()));
        } else if (command instanceof Cancel cancel) {
            return has(caller, Right.MANAGE, cancel.queue());
        } else if (command instanceof QueueCommand.GiveBack back && onlyUndoes(caller, back)) {
            return true;
        } else if (command instanceof QueueCommand.Settlement settlement) {
            return has(caller, Right.TAKE, QueueRef.of(settlement.lease().queueId()));
        } else if (command instanceof QueueCommand.Move move) {
            return has(caller, Right.TAKE, move.from()) && has(caller, Right.PUSH, move.to());
        } else if (command instanceof QueueCommand.Transaction transaction) {
            return transaction.operations().stream().allMatch(operation -> may(caller, operation))
                    && mayUseNewQueues(caller, transaction.operations());
        } else if (command instanceof QueueCommand.Create create) {
            QueueRef queue = QueueRef.of(create.label());
            return open.idOf(queue).isPresent() ? hasAny(caller, queue) : has(caller, Right.MANAGE, queue);
        } else if (command instanceof QueueCommand.Destroy destroy) {
            return has(caller, Right.MANAGE, destroy.queue());
        } else if (command instanceof QueueCommand.Purge purge) {
            return has(caller, Right.MANAGE, purge.queue());
        } else if (command instanceof QueueCommand.SetOptions set) {
            Optional<Label> dead = set.options().deadLetters();
            return has(caller, Right.MANAGE, set.queue())
                    && (dead.isEmpty() || has(caller, Right.PUSH, QueueRef.of(dead.get())))
                    && (!redirects(set) || has(caller, Right.TAKE, set.queue()));
        }
        assertThat(command).isInstanceOfAny(QueueCommand.SetLimits.class, QueueCommand.ChangeLimits.class);
        return isAdmin(caller);
    }

    /** An item that is given back can make a dead-letter queue, which a later operation can name by its id. */
    private boolean mayUseNewQueues(Identity caller, List<QueueCommand> operations) {
        boolean allowed = true;
        for (int i = 1; allowed && i < operations.size(); i++) {
            if (operations.subList(0, i).stream().anyMatch(QueueCommand.GiveBack.class::isInstance)) {
                labelled = copy();
                byte[] earlier = QueueOps.encode(new QueueCommand.Transaction(operations.subList(0, i)));
                allowed = !(labelled.apply(at, stampNanos, earlier) instanceof Outcome.Applied)
                        || may(caller, operations.get(i));
                labelled = open;
            }
        }
        return allowed;
    }

    private boolean redirects(QueueCommand.SetOptions set) {
        QueueDetails queue = details(set.queue()).orElse(null);
        if (queue == null) {
            return false;
        }
        Label own = queue.summary().label();
        Optional<Label> target = set.options().deadLettersOf(own);
        return !target.equals(Optional.of(own))
                && !target.equals(queue.options().deadLettersOf(own));
    }

    private boolean may(Identity caller, Query query) {
        if (query instanceof Query.Size size) {
            return has(caller, Right.READ, size.queue()) || has(caller, Right.TAKE, size.queue());
        } else if (query instanceof Query.Top top) {
            return has(caller, Right.READ, top.queue());
        }
        return !(query instanceof Query.Id id) || hasAny(caller, QueueRef.of(id.label()));
    }

    // ---- changes of the rules

    private void changeRules(Set<String> seen) throws IOException {
        Identity caller = CALLERS.get(random.nextInt(CALLERS.size()));
        AccessCommand command =
                batches.changeForCreator().filter(aimed -> random.nextBoolean()).orElseGet(this::change);
        Reason expected = expected(caller, command);
        Outcome outcome = access.apply(at, 0, Optional.of(caller), AccessCodec.encode(command));
        Reason reason = outcome instanceof Outcome.Rejected refusal ? refusal.reason() : null;
        assertThat(reason)
                .as("seed %s at %s: %s by %s with %s", seed, at, command, caller, given)
                .isEqualTo(expected);
        if (reason == null) {
            apply(command);
        }
        String end = reason == null ? "" : reason == Reason.ACCESS_DENIED ? " denied" : " " + reason;
        seen.add(command.getClass().getSimpleName() + end);
        if (random.nextInt(10) == 0) {
            byte[] snapshot = write(access.freeze(Level.NEWEST));
            access = new AccessStateMachine();
            access.restore(new DataInputStream(new ByteArrayInputStream(snapshot)), Level.NEWEST);
            assertThat(write(access.freeze(Level.NEWEST))).isEqualTo(snapshot);
        }
    }

    private AccessCommand change() {
        String name = CALLERS.get(random.nextInt(4)).name();
        String pattern = PATTERNS.get(random.nextInt(PATTERNS.size()));
        Rights rights = new Rights(1 + random.nextInt(15));
        boolean admin = random.nextInt(6) == 0;
        return switch (random.nextInt(12)) {
            case 0, 1 -> new AccessCommand.Enable();
            case 2 -> random.nextInt(4) == 0 ? new AccessCommand.Disable() : new AccessCommand.Enable();
            case 3, 4, 5 ->
                new AccessCommand.Revoke(
                        name,
                        admin ? Rights.ALL : rights,
                        random.nextBoolean() ? Optional.empty() : Optional.of(pattern));
            default ->
                new AccessCommand.Grant(
                        admin
                                ? new AccessGrant(name, Rights.of(Right.ADMIN), "*")
                                : new AccessGrant(name, rights, pattern));
        };
    }

    private boolean isHit(Given each, AccessCommand.Revoke revoke) {
        return each.name().equals(revoke.name())
                && revoke.rights().has(each.right())
                && (revoke.pattern().isEmpty() || revoke.pattern().get().equals(each.pattern()));
    }

    private Reason expected(Identity caller, AccessCommand command) {
        if (!isAdmin(caller)) {
            return Reason.ACCESS_DENIED;
        } else if (command instanceof AccessCommand.Enable) {
            if (caller.equals(Identity.UNKNOWN)) {
                return Reason.ACCESS_DENIED;
            }
            return given.stream()
                            .anyMatch(each -> each.right() == Right.ADMIN
                                    && (caller.kind() == Identity.Kind.NODE
                                            || each.name().equals(caller.name())))
                    ? null
                    : Reason.NO_ADMIN;
        } else if (command instanceof AccessCommand.Revoke revoke) {
            if (given.stream().noneMatch(each -> isHit(each, revoke))) {
                return Reason.NO_SUCH_GRANT;
            }
            boolean adminLeft = given.stream().anyMatch(each -> each.right() == Right.ADMIN && !isHit(each, revoke));
            return enabled && !adminLeft ? Reason.NO_ADMIN : null;
        }
        return null;
    }

    private void apply(AccessCommand command) {
        if (command instanceof AccessCommand.Grant grant) {
            for (Right right : grant.grant().rights().list()) {
                Given each =
                        new Given(grant.grant().name(), right, grant.grant().pattern());
                if (!given.contains(each)) {
                    given.add(each);
                }
            }
        } else if (command instanceof AccessCommand.Revoke revoke) {
            if (given.stream()
                    .anyMatch(each -> isHit(each, revoke)
                            && Set.of(Right.TAKE, Right.ADMIN).contains(each.right()))) {
                noteLockout(revoke.name());
            }
            given.removeIf(each -> isHit(each, revoke));
        } else {
            if (!enabled && command instanceof AccessCommand.Enable) {
                noteLockout("");
            }
            enabled = command instanceof AccessCommand.Enable;
        }
    }
}
