package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.leader.admission.EntryAdmission;
import org.ftqueue.ordering.leader.admission.SkipLostGuard;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A queue of a real replica is stalled. The test plays the members' search, and the entries in flight. */
class SkipLostGuardTest {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final EntryAdmission.Decision WAITS = new EntryAdmission.Refuse(Backlog.NOT_LOADED);

    private final HeapChunks chunks = new HeapChunks();
    private final PagingLeader leader = new PagingLeader(chunks, 16 << 10);
    private final List<CompletableFuture<SearchResult>> searches = new ArrayList<>();
    private long nanos;
    private int resumed;
    private final SkipLostGuard guard =
            new SkipLostGuard(AdmitsAll::new, leader.replica::skippedBy, this::search, () -> resumed++, () -> nanos);
    private Envelope skip;

    private static final class AdmitsAll implements EntryAdmission {
        @Override
        public Decision decide(Envelope envelope) {
            return new Admit(envelope);
        }

        @Override
        public void release() {}
    }

    @BeforeEach
    void stall() {
        leader.order(Rig.founding());
        leader.order(Rig.raiseLevel());
        leader.order(request(Rig.create("jobs")));
        leader.order(request(new QueueCommand.Push(
                JOBS, Collections.nCopies(3, new byte[20_000]), PushOptions.NONE.expiringAfter(3_600_000))));
        chunks.damaged.addAll(chunks.stored.keySet());
        popUntilStalled();
        skip = request(new QueueCommand.SkipLost(JOBS));
    }

    @Test
    void itIsOrderedAfterASearchInVainAndItsRetryNeedsNone() {
        assertThat(after(new SearchResult.Absent())).isEqualTo(new EntryAdmission.Admit(skip));
        leader.order(skip);
        popUntilStalled();

        assertThat(decide(skip)).isEqualTo(new EntryAdmission.Admit(skip));
        assertThat(decide(request(new QueueCommand.SkipLost(JOBS)))).isEqualTo(WAITS);
    }

    @Test
    void anIntactChunkIsLoadedInstead() {
        assertThat(after(new SearchResult.Found(new byte[1]))).isEqualTo(WAITS);
        assertThat(resumed).isOne();
    }

    @Test
    void aPossibleCopyIsNamedInAFinalRefusal() {
        assertThat(after(new SearchResult.Undecided("n2 is down")))
                .asString()
                .contains("NOT_YET: chunk 1-", "n2 is down");
    }

    @Test
    void aResultIsUsedOnceAndOnlyWhileItIsNew() {
        assertThat(after(new SearchResult.Absent())).isInstanceOf(EntryAdmission.Admit.class);
        assertThat(decide(skip)).isEqualTo(WAITS);
        searches.get(1).complete(new SearchResult.Absent());

        nanos += SkipLostGuard.VALID_NANOS + 1;

        assertThat(decide(skip)).isEqualTo(WAITS);
        assertThat(searches).hasSize(3);
    }

    @Test
    void itWaitsForEarlierRequestsWhichMayChangeTheStall() {
        Envelope unstalled = request(new QueueCommand.SkipLost(QueueRef.of(2)));
        EntryAdmission earlier = guard.begin();
        earlier.decide(Envelope.open());

        assertThat(earlier.decide(unstalled)).isInstanceOf(EntryAdmission.Defer.class);
        assertThat(decide(unstalled)).isInstanceOf(EntryAdmission.Defer.class);
        earlier.release();
        assertThat(decide(unstalled)).isInstanceOf(EntryAdmission.Admit.class);
    }

    @Test
    void theDeadLetterQueueIsGuardedSinceAnExpiryCanPassTheStallOn() {
        skip = request(new QueueCommand.SkipLost(QueueRef.of(Label.of("jobs.dead"))));

        assertThat(after(new SearchResult.Found(new byte[1]))).asString().contains("it is intact");
    }

    private CompletableFuture<SearchResult> search(ChunkName chunk) {
        assertThat(leader.replica.backlog().view().figures().stalled())
                .singleElement()
                .asString()
                .contains(chunk.toString());
        CompletableFuture<SearchResult> search = new CompletableFuture<>();
        searches.add(search);
        return search;
    }

    private EntryAdmission.Decision after(SearchResult result) {
        assertThat(decide(skip)).isEqualTo(WAITS);
        assertThat(decide(skip)).isEqualTo(WAITS);
        assertThat(searches).hasSize(1);
        searches.get(0).complete(result);
        return decide(skip);
    }

    private EntryAdmission.Decision decide(Envelope request) {
        EntryAdmission entry = guard.begin();
        EntryAdmission.Decision decision = entry.decide(request);
        entry.release();
        return decision;
    }

    /** After a failed read the pager pauses for longer than one request waits. */
    private void popUntilStalled() {
        leader.order(request(new QueueCommand.Pop(JOBS, 1, false)));
        assertThat(leader.order(request(new QueueCommand.Pop(JOBS, 1, false))))
                .asString()
                .contains("is stalled");
    }

    private Envelope request(QueueCommand command) {
        SessionId session = new SessionId(((Outcome.Applied) leader.order(Envelope.open())).position());
        return Envelope.command(Machine.QUEUE, new RequestId(session, 1), 0, QueueOps.encode(command));
    }
}
