package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.leader.Batch;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;

/** Whoever is told "unknown" must ask again under the same number, so nobody is who need not. */
class EntrySubmissionTest {
    private final List<String> events = new ArrayList<>();
    private final EntrySubmission submission = new EntrySubmission(
            ClientId.randomId(), RaftPeerId.valueOf("n1"), RaftGroupId.randomId(), new EntrySubmission.Listener() {
                @Override
                public void failed(Throwable cause) {
                    events.add(cause.getClass().getSimpleName());
                }

                @Override
                public void finished(Batch batch) {
                    events.add("finished");
                }
            });

    /** @param logged whether Ratis says no only after it has begun to write the entry */
    private Outcome submit(boolean logged, Throwable failure) {
        List<Outcome> outcomes = new ArrayList<>();
        LogEntryCodec.Builder entry = new LogEntryCodec.Builder().start(1);
        entry.add(Envelope.open());
        Batch batch = new Batch(1, entry.finish(), List.of(outcomes::add), () -> Long.MAX_VALUE, () -> 0);
        submission.open(request -> {
            if (logged) {
                batch.logging();
            }
            return failure instanceof RaftException refusal
                    ? CompletableFuture.completedFuture(refused(request, refusal))
                    : CompletableFuture.failedFuture(failure);
        });
        submission.submit(batch);
        assertThat(outcomes).hasSize(1);
        return outcomes.get(0);
    }

    private static RaftClientReply refused(RaftClientRequest request, RaftException why) {
        return RaftClientReply.newBuilder()
                .setRequest(request)
                .setException(why)
                .build();
    }

    private static Optional<Reason> reason(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected
                        && rejected.position().isEmpty()
                ? Optional.of(rejected.reason())
                : Optional.empty();
    }

    @Test
    void whatFindsNoRoomAmongPendingWritesIsBusy() {
        assertThat(reason(submit(false, new CompletionException(new ResourceUnavailableException("64 MB")))))
                .contains(Reason.BUSY);
        assertThat(events).containsExactly("ResourceUnavailableException", "finished");
    }

    @Test
    void whatNeverReachedTheLogIsRefusedForCertain() {
        assertThat(reason(submit(false, new LeaderSteppingDownException("n1")))).contains(Reason.NO_LEADER);
        assertThat(reason(submit(false, new IllegalStateException("closed")))).contains(Reason.NO_LEADER);
    }

    /** Ratis has the same exception for an entry that was written while the leader was closed. */
    @Test
    void whatMayBeInTheLogIsUnknown() {
        assertThat(submit(true, new ResourceUnavailableException("closed"))).isInstanceOf(Outcome.Unknown.class);
        assertThat(submit(true, new LeaderSteppingDownException("n1"))).isInstanceOf(Outcome.Unknown.class);
    }
}
