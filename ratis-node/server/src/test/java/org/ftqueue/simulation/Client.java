package org.ftqueue.simulation;

import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** A session with one request at a time. It repeats the request until its outcome is certain, and has no timeout that could hide a lost one. */
final class Client {
    /** Without faults, no request may take longer. */
    static final long TIMEOUT_MILLIS = 30_000;

    /** How long a refusal may last. The answers in an idle session can fill the heap until it expires, within two minutes. */
    static final long REFUSAL_MILLIS = 150_000;

    private static final int LONGEST_PAUSE_MILLIS = 200;

    private final World world;
    private final Cluster cluster;
    private final Referee referee;
    private @Nullable SessionId session;
    private long number;
    private boolean busy;
    private Outcome lastOutcome = new Outcome.Unknown("no answer yet");

    Client(World world, Cluster cluster, Referee referee) {
        this.world = world;
        this.cluster = cluster;
        this.referee = referee;
    }

    static boolean isRejected(Outcome outcome, Reason reason) {
        return outcome instanceof Outcome.Rejected rejected && rejected.reason() == reason;
    }

    /** Sends a command, and opens a session first if it has none. */
    void send(QueueCommand command, Consumer<Outcome> then) {
        if (session == null) {
            openAndSend(command, then);
            return;
        }
        Envelope request =
                Envelope.command(Machine.QUEUE, new RequestId(session, number + 1), number, QueueOps.encode(command));
        send(request, outcome -> {
            if (isRejected(outcome, Reason.SESSION_EXPIRED)) {
                world.reached.add("session expired");
                session = null;
                send(command, then);
                return;
            }
            if (!(outcome instanceof Outcome.Rejected rejected)
                    || rejected.position().isPresent()) {
                referee.checkAnswer(request, outcome);
                number++;
            }
            then.accept(outcome);
        });
    }

    private void openAndSend(QueueCommand command, Consumer<Outcome> then) {
        send(Envelope.open(), outcome -> {
            if (outcome instanceof Outcome.Applied opened) {
                session = new SessionId(opened.position());
                number = 0;
                send(command, then);
            } else {
                then.accept(outcome);
            }
        });
    }

    void send(QueueCommand.Query query, Consumer<Outcome> then) {
        send(Envelope.read(Machine.QUEUE, QueueOps.encode(query)), then);
    }

    void send(Envelope request, Consumer<Outcome> then) {
        busy = true;
        world.soon(() -> cluster.request(request, outcome -> world.soon(() -> answered(request, outcome, then))));
    }

    private void answered(Envelope request, Outcome outcome, Consumer<Outcome> then) {
        lastOutcome = outcome;
        // NO_SPACE says nothing about earlier attempts. A real client reports that doubt; this one asks the referee.
        boolean again = outcome instanceof Outcome.Unknown
                || (outcome instanceof Outcome.Rejected rejected
                        && rejected.reason().passing())
                || (isRejected(outcome, Reason.NO_SPACE) && referee.wasExecuted(request));
        if (again || world.strikes(Conditions.Fault.LOST_ANSWERS, 3)) {
            world.afterMillis(world.dice.below(LONGEST_PAUSE_MILLIS), () -> send(request, then));
        } else {
            busy = false;
            then.accept(outcome);
        }
    }

    /** Sends an SQS command, and sometimes sends it once more as a new request, as an SDK does that has missed the answer. */
    void sendAsSdk(QueueCommand.Sqs command, Consumer<Outcome> then) {
        send(command, world.strikes(Conditions.Fault.LOST_ANSWERS, 10) ? missed -> send(command, then) : then);
    }

    /** Returns a token that no other SQS command of the run has. */
    String newToken() {
        return world.nanos() + "-" + world.dice.below(Integer.MAX_VALUE);
    }

    /** Lets time pass until its request has ended; ends the run if it does not. */
    void awaitIdle() {
        if (!world.await(TIMEOUT_MILLIS, () -> !busy)) {
            throw cluster.stuck("a request does not end; the client's last answer was " + lastOutcome);
        }
    }

    /** Sends a command, and lets time pass until it has ended. */
    Outcome call(QueueCommand command) {
        send(command, outcome -> {});
        awaitIdle();
        return lastOutcome;
    }

    Outcome call(QueueCommand.Query query) {
        send(query, outcome -> {});
        awaitIdle();
        return lastOutcome;
    }

    /** Repeats a command until it is applied; ends the run if it is not. */
    void insist(QueueCommand command) {
        long endMillis = world.millis() + REFUSAL_MILLIS;
        while (!(call(command) instanceof Outcome.Applied)) {
            if (world.millis() > endMillis) {
                throw cluster.stuck(command.getClass().getSimpleName() + " stays refused: " + lastOutcome);
            }
            world.pass(1_000);
        }
    }

    /** Repeats a command for three seconds while it gets {@code NO_SPACE}, and returns whether it got another answer. */
    boolean getsSpaceFor(QueueCommand command) {
        for (int attempt = 0; attempt < 10; attempt++) {
            if (!isRejected(call(command), Reason.NO_SPACE)) {
                return true;
            }
            world.pass(300);
        }
        return false;
    }

    Outcome lastOutcome() {
        return lastOutcome;
    }
}
