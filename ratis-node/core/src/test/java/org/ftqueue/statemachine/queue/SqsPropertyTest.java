package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.LargeAttribute;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies.Delivery;
import org.ftqueue.internal.queue.SqsReplies.Receipt;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.junit.jupiter.api.Test;

/** Random commands of SQS programs, while items go to disk and the replica restarts. Listings show what each command did. */
@Slow
class SqsPropertyTest {
    @Test
    void nothingIsLostStoredTwiceOrDeliveredOutOfOrder() throws IOException {
        Set<String> seen = new TreeSet<>();
        for (long seed : Tier.seeds(Math.min(200, Integer.getInteger("ftq.sim.seeds", 500) / 80))) {
            try {
                new Run(seed, seen).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(seen)
                .contains("SqsReceive waits for a load", "several of a group", "repeated receive", "expired")
                .contains("SqsDelete waits for a load", "deleted in another queue", "not deleted", "large attribute")
                .contains("long wait DONE", "long wait OUTLASTS_RETENTION")
                .containsAll(Stream.of(QueueCommand.Sqs.class.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .toList());
    }

    private static final class Run {
        private final Random random;
        private final RandomSqs commands;
        private final RandomPaging paging;
        private final Set<String> seen;
        private final Map<ItemId, Long> firstReadyNanos = new HashMap<>();
        private final Set<String> sentWithToken = new HashSet<>();
        private final Map<Lease, ItemId> leases = new HashMap<>();
        private QueueStateMachine machine;
        private Map<ItemId, QueuedItem> items = Map.of();
        private long nowNanos;

        Run(long seed, Set<String> seen) {
            this.random = new Random(new Random(seed).nextLong());
            this.commands = new RandomSqs(random);
            this.paging = new RandomPaging(seed, seen);
            this.seen = seen;
            this.machine = newMachine();
        }

        private QueueStateMachine newMachine() {
            QueueStateMachine fresh = new QueueStateMachine(Ignored.CHANGES, Traffic.UNSEEN, paging.chunks);
            fresh.setLevel(Level.NEWEST);
            return fresh;
        }

        void run() throws IOException {
            for (int i = 1; i <= 600; i++) {
                nextEntry(i);
                QueueCommand command = commands.command(Level.NEWEST);
                Outcome outcome = paging.answer(
                        machine, command, () -> machine.apply(Position.NONE, nowNanos, QueueOps.encode(command)));
                Map<ItemId, QueuedItem> before = list();
                if (outcome instanceof Outcome.Applied applied) {
                    seen.add(command.getClass().getSimpleName());
                    commands.answered(command, applied.reply());
                    check(command, applied.reply(), before);
                } else {
                    assertThat(items.keySet()).isEqualTo(before.keySet());
                }
            }
        }

        private void nextEntry(int index) throws IOException {
            paging.step(machine);
            if (random.nextInt(30) == 0) {
                byte[] snapshot = QueueModelTest.write(machine.freeze());
                machine = newMachine();
                machine.restore(new DataInputStream(new ByteArrayInputStream(snapshot)));
                assertThat(QueueModelTest.write(machine.freeze())).isEqualTo(snapshot);
            }
            nowNanos += random.nextLong(random.nextInt(60) == 0 ? 90_000_000_000L : 600_000_000);
            machine.entryBegins(0, index, RandomCommands.FIRST_DAY_MILLIS + nowNanos / 1_000_000);
            machine.timePasses(nowNanos);
            for (QueuedItem gone : without(list(), items)) {
                assertThat(nowNanos - firstReadyNanos.get(gone.id())).isGreaterThanOrEqualTo(60_000_000_000L);
                seen.add("expired");
            }
        }

        /** Lists all items in their order, and returns the previous list. */
        private Map<ItemId, QueuedItem> list() {
            Map<ItemId, QueuedItem> before = items;
            items = new LinkedHashMap<>();
            for (int queue = 0; queue < 3; queue++) {
                Optional<ItemPage.Cursor> from = Optional.empty();
                do {
                    byte[] query = QueueOps.encode(new QueueCommand.Query.Items(
                            QueueRef.of(Label.of(queue)), ItemFilter.ALL, from, 1_000, 10));
                    if (machine.read(Position.NONE, query) instanceof StateMachine.Reading.Later later) {
                        ItemPage page = ItemCodec.decodePage(
                                ((Outcome.Applied) later.evaluation().get()).reply());
                        page.items().stream()
                                .filter(item -> item.state() != ItemState.DEAD)
                                .forEach(item -> items.put(item.id(), item));
                        from = page.next();
                    }
                } while (from.isPresent());
            }
            assertThat(machine.itemCount()).isEqualTo(items.size());
            return before;
        }

        private static List<QueuedItem> without(Map<ItemId, QueuedItem> all, Map<ItemId, QueuedItem> others) {
            return all.values().stream()
                    .filter(item -> !others.containsKey(item.id()))
                    .toList();
        }

        private void check(QueueCommand command, byte[] reply, Map<ItemId, QueuedItem> before) {
            List<QueuedItem> gone = without(before, items);
            if (command instanceof SqsClear clear) {
                assertThat(gone).allMatch(item -> item.queue().equals(clear.queue()));
            } else if (command instanceof SqsSettle settle) {
                List<Status> statuses = SqsOps.SETTLE.decodeReply(reply);
                IntStream.range(0, statuses.size())
                        .filter(i -> settle.changes().get(i).waitsLong())
                        .forEach(i -> seen.add("long wait " + statuses.get(i)));
                assertThat(gone)
                        .extracting(QueuedItem::id)
                        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, statuses.size())
                                .filter(i -> statuses.get(i) == Status.DONE)
                                .mapToObj(settle.changes()::get)
                                .filter(change -> change.seconds() == Change.DELETE)
                                .map(change -> leases.get(change.lease()))
                                .toList());
            } else if (command instanceof SqsDelete delete) {
                checkDelete(delete, SqsOps.DELETE.decodeReply(reply), gone);
            } else {
                assertThat(gone).isEmpty();
            }
            for (QueuedItem added : without(items, before)) {
                long dayMillis = RandomCommands.FIRST_DAY_MILLIS + nowNanos / 1_000_000;
                long delayMillis =
                        added.dueAt().map(due -> due.toEpochMilli() - dayMillis).orElse(0L);
                firstReadyNanos.put(added.id(), nowNanos + delayMillis * 1_000_000);
                if (command instanceof PushJobs push) {
                    assertThat(SqsOps.PUSH_JOBS.decodeReply(reply)).contains(added.id());
                    assertThat(push.token().isEmpty()
                                    || sentWithToken.add(added.id().queueId() + Arrays.toString(added.body())))
                            .isTrue();
                    continue;
                }
                assertThat(SqsOps.SEND.decodeReply(reply).receipts())
                        .contains(new Receipt(Status.DONE, Optional.of(added.id())));
                assertThat(((SqsSend) command).token().isEmpty() || sentWithToken.add(Arrays.toString(added.body())))
                        .isTrue();
            }
            if (command instanceof SqsSend send) {
                List<Receipt> receipts = SqsOps.SEND.decodeReply(reply).receipts();
                IntStream.range(0, receipts.size())
                        .filter(i -> send.messages().get(i).waitsLong())
                        .forEach(i -> seen.add("long wait " + receipts.get(i).status()));
            }
            if (command instanceof SqsReceive) {
                SqsOps.RECEIVE.decodeReply(reply).deliveries().forEach(this::checkAttributes);
                checkOrder(SqsOps.RECEIVE.decodeReply(reply).deliveries(), before);
            }
        }

        private void checkDelete(SqsDelete delete, List<Status> statuses, List<QueuedItem> gone) {
            List<ItemId> named = delete.handles().stream()
                    .map(handle -> leases.get(handle.lease()))
                    .toList();
            assertThat(gone).extracting(QueuedItem::id).isSubsetOf(named);
            if (gone.stream().anyMatch(item -> !item.queue().equals(delete.queue()))) {
                seen.add("deleted in another queue");
            }
            for (int i = 0; i < statuses.size(); i++) {
                QueuedItem left = items.get(named.get(i));
                if (statuses.get(i) == Status.DONE) {
                    assertThat(left).isNull();
                } else if (statuses.get(i) == Status.LEASE_LOST) {
                    assertThat(left)
                            .isNotNull()
                            .matches(item ->
                                    item.group().isPresent() || !item.queue().equals(delete.queue()));
                    seen.add("not deleted");
                }
            }
        }

        private void checkAttributes(Delivery delivery) {
            byte[] body = delivery.item().body();
            assertThat(body).startsWith(items.get(delivery.item().id()).body());
            if (Integer.parseInt(Item.text(body).replace(".", "")) % 3 == 0) {
                assertThat(delivery.large()).extracting(LargeAttribute::value).containsExactly(body);
                seen.add("large attribute");
            }
        }

        private void checkOrder(List<Delivery> deliveries, Map<ItemId, QueuedItem> before) {
            if (deliveries.stream().allMatch(each -> leases.containsKey(each.lease()))) {
                seen.add("repeated receive");
                return;
            }
            Map<ItemId, QueuedItem> left = new LinkedHashMap<>(before);
            Set<Label> groups = new HashSet<>();
            for (Delivery delivery : deliveries) {
                QueuedItem item = delivery.item();
                assertThat(leases.put(delivery.lease(), item.id())).isNull();
                List<QueuedItem> line = left.values().stream()
                        .filter(other -> other.queue().equals(item.queue())
                                && other.group().equals(item.group()))
                        .filter(other -> other.group().isPresent() || other.state() == ItemState.READY)
                        .toList();
                assertThat(line.get(0).id()).isEqualTo(item.id());
                assertThat(line).noneMatch(other -> other.state() == ItemState.LEASED);
                assertThat(left.remove(item.id()).state()).isEqualTo(ItemState.READY);
                if (item.group().isPresent() && !groups.add(item.group().get())) {
                    seen.add("several of a group");
                }
            }
        }
    }
}
