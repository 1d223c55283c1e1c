package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;

/** A cluster with access control as its operator sees it. Workers are the user {@code bob}. A command that is refused fails the test. */
final class GuardedQueues extends WorkerFixture {
    /** Has the queues 'jobs' and 'results', and bob has no rights yet. */
    GuardedQueues(UnreliableCluster given) {
        cluster = given;
        prepare();
        order(new AccessCommand.Grant(new AccessGrant("admin", Rights.ALL, "*")));
        order(new AccessCommand.Enable());
        cluster.identify("bob");
        cluster.tellTimeOfDay();
        cluster.delayLazyRequests();
    }

    static QueueRef queue(String label) {
        return QueueRef.of(Label.of(label));
    }

    void apply(QueueCommand command) {
        assertThat(order(command)).isInstanceOf(Outcome.Applied.class);
    }

    void create(String... labels) {
        Stream.of(labels).forEach(label -> apply(new QueueCommand.Create(Label.of(label))));
    }

    void grant(String... patterns) {
        Rights rights = Rights.of(Right.PUSH, Right.TAKE, Right.READ, Right.MANAGE);
        Stream.of(patterns).forEach(each -> order(new AccessCommand.Grant(new AccessGrant("bob", rights, each))));
    }

    void revoke(String pattern) {
        order(new AccessCommand.Revoke("bob", Rights.ALL, Optional.of(pattern)));
    }

    void add(String label, String body, PushOptions options) {
        apply(new QueueCommand.Push(queue(label), List.of(Item.of(body)), options));
    }

    /** Returns the number of ready items. */
    long size(String label) {
        Envelope read = Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Size(queue(label))));
        return ManagementOps.SIZE.decodeReply(((Outcome.Applied) cluster.order(read.by(ADMIN))).reply());
    }

    void limit(String label, long items) {
        configure(label, OptionalLong.of(items), Fairness.Change.NONE);
    }

    void makeFair(String label, Fairness.Change limits) {
        configure(label, OptionalLong.empty(), limits.withFair(true));
    }

    private void configure(String label, OptionalLong items, Fairness.Change fairness) {
        apply(new QueueCommand.Configure(
                queue(label),
                Optional.empty(),
                Optional.empty(),
                items,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalLong.empty(),
                fairness,
                QueueOptions.Change.NONE,
                Optional.empty()));
    }
}
