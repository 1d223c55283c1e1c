package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.ordering.ReplicatedStateMachine.Answers;
import org.ftqueue.report.LocalView;
import org.ftqueue.wire.Founding;
import org.junit.jupiter.api.Test;

/** A cluster with TLS serves nobody without access control, also not before its founding. */
class FoundingTest {
    private static final byte[] SHOW = AccessCodec.encode(new AccessCommand.Query.Show());

    private final Replica replica = new Replica(Runnable::run);
    private final LocalView ann = replica.forCaller(Identity.client("ann"));

    private void found(long index, boolean accessControl) {
        Founding founding = new Founding(new UUID(1, index), QueueLimits.DEFAULT, accessControl);
        replica.deliver(Rig.entry(index, 0, List.of(Envelope.found(founding.encode()))), Answers.IGNORED);
    }

    private static Reason reason(Outcome outcome) {
        return ((Outcome.Rejected) outcome).reason();
    }

    /** The request that raises the level was lost with an earlier leader. */
    @Test
    void oneRequestBringsTheLevelTheAdminAndAccessControl() {
        found(1, true);

        assertThat(replica.level()).isEqualTo(Optional.of(Level.NINTH));
        Outcome rules = replica.forCaller(Identity.client("admin")).staleRead(Machine.ACCESS, SHOW);
        assertThat(AccessCodec.decodeRules(((Outcome.Applied) rules).reply()))
                .isEqualTo(new AccessRules(true, List.of(new AccessGrant("admin", Rights.of(Right.ADMIN), "*"))));
        assertThat(reason(ann.adminRefusal())).isEqualTo(Reason.ACCESS_DENIED);
    }

    @Test
    void aLaterFoundingChangesNoRights() {
        found(1, false);
        found(2, true);

        assertThat(replica.isAccessControlled()).isFalse();
    }

    @Test
    void aNodeWithTlsServesOnlyNodesUntilItKnowsTheFounding() {
        replica.guard(new FirstStart(), () -> {});

        assertThat(replica.mayBeAccessControlled()).isTrue();
        assertThat(reason(ann.adminRefusal())).isEqualTo(Reason.NO_LEADER);
        assertThat(reason(ann.staleRead(Machine.ACCESS, SHOW))).isEqualTo(Reason.NO_LEADER);
        assertThatThrownBy(ann::readableQueues).isInstanceOf(RejectedException.class);
        assertThat(replica.forCaller(Identity.node("n2")).adminRefusal()).isNull();

        found(1, false);

        assertThat(replica.mayBeAccessControlled()).isFalse();
        assertThat(ann.adminRefusal()).isNull();
    }

    private static final class FirstStart implements Replica.Restart {
        @Override
        public boolean isBehind() {
            return false;
        }

        @Override
        public boolean wasAccessControlled() {
            return false;
        }
    }
}
