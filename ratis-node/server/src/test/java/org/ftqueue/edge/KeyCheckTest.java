package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.report.LocalView;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.Test;

/** A node that has not heard yet of a key does not refuse it. */
class KeyCheckTest {
    private static final AccessKey KEY = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);
    private static final Identity ANN = Identity.withKey("ann", KEY.id());

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private final Follower follower = new Follower();
    private final KeyCheck keys = new KeyCheck(follower, follower.router(clock, thread));

    /** Knows the key from index 10 on. */
    private static final class Follower extends FakeNode {
        private long applied = 9;
        private boolean revoked;

        @Override
        public LocalView forCaller(Identity caller) {
            assertThat(caller).isEqualTo(ANN);
            return this;
        }

        @Override
        public Identity holder(String keyId, String hash) {
            if (applied < 10 || revoked || !hash.equals(KEY.hash())) {
                throw new RejectedException(Reason.ACCESS_DENIED, "unknown");
            }
            return ANN;
        }

        @Override
        public Outcome keyRefusal() {
            return revoked ? Outcome.rejected(Reason.ACCESS_DENIED, "revoked") : null;
        }

        @Override
        public Outcome staleRead(Machine machine, byte[] query) {
            return new Outcome.Applied(new Position(applied, 0), new byte[0]);
        }
    }

    private CompletableFuture<Identity> holder(AccessKey key) {
        return keys.holder(key.text(), Caller.ANONYMOUS);
    }

    /** To the only thing that this node has asked for. */
    private void answer(Outcome outcome) {
        assertThat(follower.submitted).hasSize(1);
        FakeEngine.Submitted asked = follower.submitted.remove(0);
        assertThat(asked.envelope().kind()).isEqualTo(Envelope.Kind.READ);
        asked.outcome().complete(outcome);
    }

    @Test
    void aKeyThatIsKnownIsGoodAtOnce() {
        follower.applied = 10;
        assertThat(holder(KEY)).isCompletedWithValue(ANN);
        assertThat(follower.submitted).isEmpty();
    }

    @Test
    void whatIsNoKeyOrCameWithoutTlsIsRefusedAtOnce() {
        follower.applied = 10;
        assertThatThrownBy(() -> keys.holder("no key", Caller.ANONYMOUS).getNow(null))
                .hasCauseInstanceOf(RejectedException.class);
        assertThatThrownBy(() -> keys.holder(KEY.text(), Caller.PLAIN).getNow(null))
                .hasMessageContaining("over TLS only");
        assertThat(follower.submitted).isEmpty();
    }

    @Test
    void aKeyThatIsNotKnownIsJudgedWhenTheNodeHasAppliedWhatWasOrderedBefore() {
        CompletableFuture<Identity> good = holder(KEY);
        byte[] random = new byte[AccessKey.RANDOM_BYTES];
        random[9] = 1;
        CompletableFuture<Identity> forged = holder(AccessKey.of(random));
        answer(new Outcome.Applied(new Position(10, 0), new byte[0]));
        thread.pass(Duration.ofSeconds(1));
        assertThat(good).isNotDone();
        follower.applied = 10;
        thread.pass(Duration.ofSeconds(1));
        assertThat(good).isCompletedWithValue(ANN);
        // It came while the first read was on its way, so a read of its own answers it.
        answer(new Outcome.Applied(new Position(10, 0), new byte[0]));
        assertThatThrownBy(forged::join).hasMessageContaining("unknown");
    }

    @Test
    void whereNobodyCanTellItIsNoVerdict() {
        CompletableFuture<Identity> answer = holder(KEY);
        answer(Outcome.rejected(Reason.BUSY, "too much to do"));
        assertThatThrownBy(answer::join)
                .hasCauseInstanceOf(RejectedException.class)
                .hasMessageContaining("this access key cannot be verified: too much to do")
                .satisfies(end -> assertThat(((RejectedException) end.getCause()).reason())
                        .isEqualTo(Reason.BUSY));
    }

    @Test
    void aKeyInUseIsWatched() {
        List<String> ended = new ArrayList<>();
        keys.hold(ANN, ended::add);
        Runnable release = keys.hold(ANN, why -> ended.add("released"));
        thread.pass(Duration.ofMinutes(1));
        assertThat(ended).isEmpty();
        release.run();
        follower.revoked = true;
        thread.pass(Duration.ofSeconds(2));
        assertThat(ended).containsExactly("revoked");
        assertThat(thread.scheduled()).isZero();
    }
}
