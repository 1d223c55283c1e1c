package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** A session of the queue machine, through the member of this process. */
final class LoopbackSession {
    private static final QueueRef QUEUE = QueueRef.of(Label.of("jobs"));

    private final LoopbackMember member;
    private final SessionId id;
    private final List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    private long number;

    LoopbackSession(LoopbackMember member) {
        this.member = member;
        Outcome opened = member.submit(Envelope.open()).join();
        this.id = new SessionId(((Outcome.Applied) opened).position());
        apply(new QueueCommand.Create(Label.of("jobs")));
    }

    /** Does not wait. */
    CompletableFuture<Outcome> push(String item) {
        number++;
        CompletableFuture<Outcome> outcome =
                member.submit(command(new QueueCommand.Push(QUEUE, List.of(Item.of(item)))));
        outcomes.add(outcome);
        return outcome;
    }

    private void apply(QueueCommand command) {
        number++;
        assertThat(member.submit(command(command)).join()).isInstanceOf(Outcome.Applied.class);
    }

    private Envelope command(QueueCommand command) {
        return Envelope.command(Machine.QUEUE, new RequestId(id, number), number - 1, QueueOps.encode(command));
    }

    /** Waits for everything that was pushed. */
    void awaitApplied() {
        assertThat(outcomes)
                .allSatisfy(outcome -> assertThat(outcome)
                        .succeedsWithin(LoopbackGroup.LONGEST)
                        .isInstanceOf(Outcome.Applied.class));
    }

    static Envelope sizeQuery() {
        return Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Size(QUEUE)));
    }

    static Envelope topQuery() {
        return Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Top(QUEUE, false)));
    }

    static long sizeAt(LoopbackMember member) {
        Outcome.Applied applied = (Outcome.Applied) member.submit(sizeQuery()).join();
        return QueueReplies.decodeNumber(applied.reply());
    }
}
