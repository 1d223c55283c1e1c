package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.queue.QueueModel;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.wire.Founding;

/**
 * Whether what the clients saw is linearizable. The order is the witness, so there is nothing to search: replayed on a
 * dumb model it must give the answers that were received, each request executed once, and nothing may stand in it
 * before what had already been answered when it was invoked.
 */
final class QueueHistory {
    private final QueueModel queues = new QueueModel();
    private final Map<SessionId, Long> sessions = new HashMap<>();
    private final Map<RequestId, Answer> executed = new HashMap<>();
    private final Map<Operation, Map<Position, Expected>> expected = new IdentityHashMap<>();

    private record Answer(Position position, Expected expected) {}

    static void check(AgreedOrder order, SentFrames sent) {
        QueueHistory history = new QueueHistory();
        for (long number = 1; number <= order.size(); number++) {
            history.replay(order.at(number), sent);
        }
        history.checkAnswers();
        history.checkTime();
    }

    private void replay(Packet.Order order, SentFrames sent) {
        int ordinal = 0;
        for (FrameId frame : order.frames()) {
            for (Operation operation : sent.operations(frame)) {
                Position at = new Position(order.number(), ordinal++);
                Answer answer = execute(at, operation.envelope());
                expected.computeIfAbsent(operation, first -> new HashMap<>()).put(answer.position(), answer.expected());
            }
        }
    }

    private Answer execute(Position at, Envelope envelope) {
        return switch (envelope.kind()) {
            case FOUND ->
                new Answer(
                        at,
                        queues.apply(new QueueCommand.SetLimits(
                                Founding.decode(envelope.command()).limits())));
            case BACKLOG -> throw new AssertionError("a group orders no spill");
            case CERTIFICATES -> throw new AssertionError("a group has no certificates");
            case SCHEDULE -> throw new AssertionError("a group has no schedules");
            case RAISE_LEVEL -> new Answer(at, new Expected(envelope.command(), null));
            case OPEN -> {
                sessions.put(new SessionId(at), 0L);
                yield new Answer(at, new Expected(new byte[0], null));
            }
            case READ -> new Answer(at, queues.read(QueueOps.decodeQuery(envelope.command())));
            case COMMAND -> {
                RequestId id = new RequestId(envelope.session(), envelope.number());
                Answer first = executed.get(id);
                if (first == null) {
                    long last = sessions.merge(envelope.session(), 1L, Long::sum);
                    Violation.unless(last == id.number(), "%s is ordered as request %d of its session", id, last);
                    first = new Answer(at, queues.apply(QueueOps.decodeCommand(envelope.command())));
                    executed.put(id, first);
                }
                yield first;
            }
            case CLOSE, KEEP_ALIVE, DIGEST -> throw new IllegalStateException("not in this workload");
        };
    }

    private void checkAnswers() {
        expected.forEach((operation, possible) -> {
            if (operation.answered()) {
                Outcome outcome = operation.outcome();
                Expected right = possible.get(Operation.position(outcome));
                Violation.unless(
                        right != null && agree(right, outcome),
                        "%s was answered %s; possible were %s",
                        operation.envelope(),
                        outcome,
                        possible);
            }
        });
    }

    private static boolean agree(Expected expected, Outcome outcome) {
        return outcome instanceof Outcome.Applied applied
                ? Arrays.equals(expected.reply(), applied.reply())
                : expected.reason() == ((Outcome.Rejected) outcome).reason();
    }

    private void checkTime() {
        List<Operation> answered = new ArrayList<>(expected.keySet());
        answered.removeIf(operation -> !operation.answered());
        answered.sort(Comparator.comparing(operation -> Operation.position(operation.outcome())));
        long latestInvocation = Long.MIN_VALUE;
        for (Operation operation : answered) {
            latestInvocation = Math.max(latestInvocation, operation.invokedNanos());
            Violation.unless(
                    operation.returnedNanos() >= latestInvocation,
                    "%s was answered before something that stands before it in the order was invoked",
                    operation.envelope());
        }
    }
}
