package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.QueueModelTest.write;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.statemachine.access.AccessStateMachine;
import org.ftqueue.statemachine.machine.StateMachine.Reading;
import org.ftqueue.wire.AccessCodec;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;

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

    /** Labels are 0 to 7, and those with .dead behind them. */
    private static final List<String> PATTERNS = List.of("*", "?", "1", "2", "\\3", "4*", "*5", "x*", "\\*");

    private record Given(String name, Right right, String pattern) {}

    private final long seed;
    private final Random random;
    private final RandomCommands commands;
    private final List<Given> given = new ArrayList<>();
    private final QueueStateMachine open = machine();
    private final QueueStateMachine guarded = machine();
    private AccessStateMachine access = new AccessStateMachine();
    private boolean enabled;
    private Position at = Position.NONE;

    AccessRun(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.commands = new RandomCommands(random);
    }

    private static QueueStateMachine machine() {
        QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
        machine.setLevel(Level.NEWEST);
        return machine;
    }

    void run(Set<String> seen) throws IOException {
        long stampNanos = 0;
        for (int i = 1; i <= COMMANDS; i++) {
            at = new Position(i, 0);
            stampNanos += random.nextInt(3) == 0 ? random.nextLong(1_000_000_000) : 0;
            open.timePasses(stampNanos);
            guarded.timePasses(stampNanos);
            if (random.nextInt(5) == 0) {
                changeRules(seen);
            }
            Identity caller = CALLERS.get(random.nextInt(CALLERS.size()));
            QueueCommand command = commands.newCommand();
            boolean allowed = may(caller, command);
            byte[] bytes = QueueOps.encode(command);
            Outcome outcome = guarded.apply(at, stampNanos, bytes, access.permissions(Optional.of(caller)));
            check(caller, command, allowed, outcome, allowed ? open.apply(at, stampNanos, bytes) : null, seen);
            if (command instanceof QueueCommand.Take && outcome instanceof Outcome.Applied taken) {
                commands.taken(QueueReplies.decodeLeasedItems(taken.reply()));
            }
            Query query = commands.query();
            check(caller, query, may(caller, query), now(guarded, query, caller), now(open, query, null), seen);
        }
        assertThat(write(guarded.freeze())).as("seed %s", seed).isEqualTo(write(open.freeze()));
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
        Outcome outcome = now(open, new Query.Details(queue), null);
        return outcome instanceof Outcome.Applied applied
                ? Optional.of(QueueReplies.decodeDetails(applied.reply()))
                        .map(QueueDetails::summary)
                        .map(summary -> summary.label().toString())
                : Optional.empty();
    }

    private boolean may(Identity caller, QueueCommand command) {
        if (command instanceof QueueCommand.Push push) {
            return has(caller, Right.PUSH, push.queue());
        } else if (command instanceof QueueCommand.Pop pop) {
            return has(caller, Right.TAKE, pop.queue());
        } else if (command instanceof QueueCommand.Take take) {
            return take.queues().stream().allMatch(queue -> has(caller, Right.TAKE, queue));
        } else if (command instanceof QueueCommand.Settlement settlement) {
            return has(caller, Right.TAKE, QueueRef.of(settlement.lease().queueId()));
        } else if (command instanceof QueueCommand.Move move) {
            return has(caller, Right.TAKE, move.from()) && has(caller, Right.PUSH, move.to());
        } else if (command instanceof QueueCommand.Transaction transaction) {
            return transaction.operations().stream().allMatch(operation -> may(caller, operation));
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
        assertThat(command).isInstanceOf(QueueCommand.SetLimits.class);
        return isAdmin(caller);
    }

    private boolean redirects(QueueCommand.SetOptions set) {
        if (!(now(open, new Query.Details(set.queue()), null) instanceof Outcome.Applied shown)) {
            return false;
        }
        QueueDetails queue = QueueReplies.decodeDetails(shown.reply());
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
        AccessCommand command = change();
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
            given.removeIf(each -> isHit(each, revoke));
        } else {
            enabled = command instanceof AccessCommand.Enable;
        }
    }
}
