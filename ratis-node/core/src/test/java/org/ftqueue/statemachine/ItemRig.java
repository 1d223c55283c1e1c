package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.wire.LogEntryCodec;

/** One client of a host whose entries have a time of day. */
final class ItemRig {
    static final Instant START = Instant.parse("2027-01-15T08:00:00Z");
    static final QueueRef JOBS = queue("jobs");
    static final QueueRef DEAD = queue("jobs.dead");

    final Rig rig;
    Instant now = START;
    private long stampNanos;
    private Optional<Identity> caller = Optional.empty();
    private SessionId session;
    private long number;

    private ItemRig(Rig rig) {
        this.rig = rig;
        this.stampNanos = rig.host.stampNanos();
    }

    /** A new cluster with the queue "jobs". */
    static ItemRig at(Level level) {
        ItemRig items = new ItemRig(new Rig());
        items.deliver(Rig.founding(), Rig.raiseLevel(level));
        items.apply(Rig.create("jobs"));
        return items;
    }

    static ItemRig restarted(byte[] snapshot) throws IOException {
        return new ItemRig(Rig.restored(snapshot));
    }

    /** A new cluster from a backup. */
    static ItemRig restored(byte[] backup) throws IOException {
        ItemRig items = restarted(backup);
        items.rig.host.refound(new UUID(3, 4));
        return items;
    }

    static QueueRef queue(String label) {
        return QueueRef.of(Label.of(label));
    }

    /** Both clocks go on; the next entry tells. */
    ItemRig after(Duration time) {
        stampNanos += time.toNanos();
        now = now.plus(time);
        return this;
    }

    ItemRig as(String name) {
        caller = Optional.of(Identity.client(name));
        session = null;
        return this;
    }

    List<Outcome> deliver(Envelope... envelopes) {
        long dayMillis = rig.host.takesTimeOfDay() ? now.toEpochMilli() : 0;
        LogEntryCodec.Builder builder = new LogEntryCodec.Builder().start(stampNanos, dayMillis);
        Stream.of(envelopes).forEach(envelope -> builder.add(envelope.by(caller)));
        LogEntryCodec.LogEntry entry = LogEntryCodec.decode(builder.finish().bytes());
        return rig.deliver(new OrderedEntry(
                rig.host.deliveredIndex() + 1, stampNanos, entry.dayMillis(), entry.envelopes(), entry.crc()));
    }

    /** Sends a queue command or an access command. */
    Outcome ask(Object command) {
        if (session == null) {
            session = new SessionId(((Outcome.Applied) deliver(Envelope.open()).get(0)).position());
            number = 0;
        }
        number++;
        return deliver(RandomRequests.envelope(session, number, number - 1, command))
                .get(0);
    }

    byte[] apply(Object command) {
        return reply(ask(command));
    }

    /** Sends a command or a whole envelope, and checks that it is rejected and leaves queues and rights as they were. */
    void assertRefuses(Object request, Reason reason, String hint) {
        byte[] before = contentHash();
        Outcome outcome = request instanceof Envelope whole ? deliver(whole).get(0) : ask(request);
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Rejected.class, rejected -> {
            assertThat(rejected.reason()).as(rejected.hint()).isEqualTo(reason);
            assertThat(rejected.hint()).contains(hint);
        });
        assertThat(contentHash()).as("a rejection changes nothing").isEqualTo(before);
    }

    private byte[] contentHash() {
        MessageDigest hash = DigestChain.sha256();
        try (var out = new DataOutputStream(
                new BufferedOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), hash)))) {
            rig.queues.freeze().writeTo(out);
            rig.host.access().freeze(Level.NEWEST).writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return hash.digest();
    }

    private static byte[] reply(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return ((Outcome.Applied) outcome).reply();
    }

    <C extends QueueCommand, R> R call(Op<C, R> op, C command) {
        return op.decodeReply(apply(command));
    }

    <Q extends Query, R> R query(Op<Q, R> op, Q query) {
        return op.decodeReply(reply(
                deliver(Envelope.read(Machine.QUEUE, QueueOps.encode(query))).get(0)));
    }

    List<ItemId> push(PushOptions options, String... bodies) {
        QueueCommand.Push push =
                new QueueCommand.Push(JOBS, Stream.of(bodies).map(Item::of).toList(), options);
        return call(PushOps.PUSH_FOR_IDS, new QueueCommand.PushForIds(push)).ids();
    }

    ItemId push(String body) {
        return push(PushOptions.NONE, body).get(0);
    }

    /** Takes one item for 30 s, as the worker "h:7". */
    TakenItem take(QueueRef queue) {
        QueueCommand.Take take = new QueueCommand.Take(List.of(queue), 1, 30_000);
        return call(DeliveryOps.TAKE_ITEMS, new QueueCommand.TakeItems(take, "h:7"))
                .get(0);
    }

    GivenBack takeAndGiveBack(QueueRef queue, GiveBack.How how, String reason) {
        return call(DeliveryOps.GIVE_BACK, new GiveBack(take(queue).lease(), how, 0, reason));
    }

    /** Follows the cursors to the end. */
    List<QueuedItem> list(QueueRef queue, ItemFilter filter) {
        List<QueuedItem> all = new ArrayList<>();
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            ItemPage page = query(ItemOps.ITEMS, new Query.Items(queue, filter, from, 100, Item.MAX_BYTES));
            all.addAll(page.items());
            from = page.next();
        } while (from.isPresent());
        return all;
    }

    /** Each item of "jobs" as its body and its state. */
    List<String> states() {
        return list(JOBS, ItemFilter.ALL).stream()
                .map(item -> Item.text(item.body()) + " " + item.state().word())
                .toList();
    }

    QueuedItem item(ItemId id) {
        return list(JOBS, ItemFilter.ALL.withId(id)).get(0);
    }
}
