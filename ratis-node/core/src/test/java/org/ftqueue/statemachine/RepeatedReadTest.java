package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

class RepeatedReadTest {
    private static final QueueRef JOBS = QueueRef.of(1);

    @Test
    void onlyNeighboursWithTheSameQueryAndCallerShareAReply() {
        Rig rig = new Rig();
        rig.deliver(Rig.founding(), Rig.raiseLevel());
        SessionId session = rig.open();
        rig.command(session, 1, 0, Rig.create("jobs"));
        rig.command(session, 2, 0, new QueueCommand.Push(JOBS, List.of(new byte[] {1}, new byte[] {2})));
        Envelope top = read(new QueueCommand.Query.Top(JOBS, false));
        Envelope size = read(new QueueCommand.Query.Size(JOBS));
        Envelope pop = Rig.request(session, 3, 0, new QueueCommand.Pop(JOBS, 1, false));

        List<Outcome.Applied> outcomes =
                rig.deliver(size, top, top, pop, top, top.by(Optional.of(Identity.client("other")))).stream()
                        .map(Outcome.Applied.class::cast)
                        .toList();

        assertThat(outcomes).extracting(each -> each.position().ordinal()).containsExactly(0, 1, 2, 3, 4, 5);
        assertThat(outcomes.get(1).reply()).endsWith(1).isSameAs(outcomes.get(2).reply());
        assertThat(outcomes.get(4).reply())
                .endsWith(2)
                .isNotSameAs(outcomes.get(5).reply());
    }

    private static Envelope read(QueueCommand.Query query) {
        return Envelope.read(Machine.QUEUE, QueueOps.encode(query));
    }
}
