package org.ftqueue.statemachine;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.Right;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.QueueLeases;
import org.ftqueue.report.Sight;

/** What one caller may see of a replica. */
record CallerView(Replica replica, Identity caller) implements LocalView {
    @Override
    public LocalView forCaller(Identity other) {
        return new CallerView(replica, other);
    }

    @Override
    public Outcome refusal(Right right) {
        Outcome behind = replica.refusalWhileBehind(caller);
        return behind == null ? replica.refusal(right, caller) : behind;
    }

    @Override
    public Identity holder(String keyId, String hash) {
        return replica.holder(keyId, hash);
    }

    @Override
    public Outcome keyRefusal() {
        return replica.keyRefusal(caller);
    }

    @Override
    public Outcome staleRead(Machine machine, byte[] query) {
        Outcome behind = replica.refusalWhileBehind(caller);
        return behind == null ? replica.staleRead(machine, query, caller) : behind;
    }

    @Override
    public Waiter awaitItem(QueueRef queue, long afterIndex, long ticket, Runnable wake, int callBytes) {
        requireCaughtUp();
        return replica.awaitItem(queue, afterIndex, ticket, wake, callBytes, caller);
    }

    @Override
    public Waiter awaitEnd(byte[] query, Runnable wake) {
        requireCaughtUp();
        return replica.awaitEnd(query, wake, caller);
    }

    @Override
    public Predicate<Label> readableQueues() {
        requireCaughtUp();
        return replica.readableQueues(caller);
    }

    @Override
    public Sight sight() {
        return replica.refusalWhileBehind(caller) == null ? replica.sight(caller) : Sight.NODE;
    }

    @Override
    public Map<QueueRef, QueueLeases> leasesOf(Set<QueueRef> queues) {
        return replica.leasesOf(queues);
    }

    @Override
    public Optional<QueueLeases.Holder> holderOf(Lease lease) {
        return replica.holderOf(lease);
    }

    private void requireCaughtUp() {
        Outcome.Rejected behind = replica.refusalWhileBehind(caller);
        if (behind != null) {
            throw new RejectedException(behind.reason(), behind.hint());
        }
    }

    @Override
    public long nextTicket() {
        return replica.nextTicket();
    }

    @Override
    public Watch watchLogin(LoginId login, LoginListener listener) {
        return replica.watchLogin(login, listener, caller);
    }

    @Override
    public Optional<Digest> digestAt(long index) {
        return replica.digestAt(index);
    }
}
