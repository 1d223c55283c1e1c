package org.ftqueue.lab.sequencer;

import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.report.Leadership;

/**
 * Orders envelopes of this process through its own member, which is a client of its group like any other. Nobody leads:
 * while the group runs, every member accepts. What is applied is held by the members' memory, not by a disk.
 */
public final class SequencerEngine implements OrderingEngine, AutoCloseable {
    private final SequencerMember member;
    private final OwnRequests requests;

    /** @param requests the source of the member's own frames */
    public SequencerEngine(SequencerMember member, OwnRequests requests) {
        this.member = member;
        this.requests = requests;
    }

    @Override
    public void submit(Envelope envelope, Consumer<Outcome> answer) {
        if (accepting()) {
            requests.add(envelope, answer);
            member.pump();
        } else {
            answer.accept(Outcome.rejected(Reason.NO_LEADER, "the group waits for members"));
        }
    }

    @Override
    public Leadership leadership() {
        return Leadership.NONE;
    }

    @Override
    public boolean accepting() {
        return member.isRunning();
    }

    /** The listener hears of the one change there is: the group runs. */
    @Override
    public void onLeadershipChange(Runnable listener) {
        member.onRunning(listener);
    }

    @Override
    public int pending() {
        return requests.waiting();
    }

    /** Stops the member, then answers whoever still waits. */
    @Override
    public void close() {
        member.close();
        requests.close();
    }
}
