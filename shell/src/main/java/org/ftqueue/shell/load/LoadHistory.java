package org.ftqueue.shell.load;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.jspecify.annotations.Nullable;

/**
 * Records what the clients of a load were told about each numbered item, and judges it. Thread-safe.
 *
 * <p>Answers reach the clients in any order, so no rule depends on the order of the calls, except that a producer has one push in
 * flight. The rules:
 *
 * <ul>
 *   <li>A number is stored under one id, an id holds one number, and a rejected number is never delivered.
 *   <li>Each lease is given once, at most one acknowledgement is applied, and no delivery follows that one.
 *   <li>When the queue is empty, each confirmed number has an acknowledgement that was applied or has an unknown outcome.
 *   <li>By the cluster's positions, first deliveries keep the order of each producer's confirmed pushes.
 * </ul>
 */
final class LoadHistory {
    /** An item takes about 80 bytes here, and a command has 256 MiB. */
    static final int MAX_ITEMS = 1_000_000;

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,6}");
    private static final int SHOWN_BYTES = 40;

    private final List<Item> items = new ArrayList<>();
    private final Violations seen = new Violations();
    private long confirmed;

    private enum Push {
        IN_FLIGHT,
        CONFIRMED,
        REJECTED,
        UNKNOWN
    }

    private static final class Item {
        final int producer;
        Push push = Push.IN_FLIGHT;
        /** The number in its id; -1 before a delivery. */
        long stored = -1;
        /** Bit n is set for the delivery n, and the highest bit for all later ones. */
        long deliveries;
        /** Null if no worker has seen the first delivery, as after a take with an unknown outcome. */
        @Nullable
        Position firstTake;
        /** Its index in the answer to that take. */
        short place;
        /** The delivery whose acknowledgement was applied; 0 for none. */
        int acknowledged;

        boolean perhapsAcknowledged;

        Item(int producer) {
            this.producer = producer;
        }

        int lastDelivery() {
            return Long.SIZE - 1 - Long.numberOfLeadingZeros(deliveries);
        }

        boolean isConsumed() {
            return acknowledged > 0 || perhapsAcknowledged;
        }

        boolean wasTakenBefore(Item other) {
            if (firstTake == null || other.firstTake == null) {
                return false;
            }
            return firstTake.equals(other.firstTake) ? place < other.place : firstTake.compareTo(other.firstTake) < 0;
        }
    }

    /** The wrong numbers, and the first reason that was found for the lowest. A foreign item counts as number 0. */
    private static final class Violations {
        final BitSet numbers = new BitSet();
        Optional<String> first = Optional.empty();

        void add(int number, String sentence) {
            if (numbers.isEmpty() || number < numbers.nextSetBit(0)) {
                first = Optional.of(sentence);
            }
            numbers.set(number);
        }
    }

    /** Returns the next number for a producer to push; empty after {@link #MAX_ITEMS}. */
    synchronized OptionalInt next(int producer) {
        if (isFull()) {
            return OptionalInt.empty();
        }
        items.add(new Item(producer));
        return OptionalInt.of(items.size());
    }

    /** Returns whether all numbers are used. */
    synchronized boolean isFull() {
        return items.size() == MAX_ITEMS;
    }

    /** Returns how many pushes are confirmed so far. */
    synchronized long confirmed() {
        return confirmed;
    }

    /** Records the outcome of a push. */
    synchronized void pushed(int number, Outcome outcome) {
        if (outcome instanceof Outcome.Applied) {
            item(number).push = Push.CONFIRMED;
            confirmed++;
        } else {
            item(number).push = outcome instanceof Outcome.Rejected ? Push.REJECTED : Push.UNKNOWN;
        }
    }

    /** Records the answer to the take at this position. */
    synchronized void taken(Position take, List<LeasedItem> answer) {
        for (int place = 0; place < answer.size(); place++) {
            LeasedItem leased = answer.get(place);
            OptionalInt number = numberOf(leased);
            if (number.isPresent()) {
                delivered(number.getAsInt(), leased.lease(), take, place);
            } else {
                byte[] shown = Arrays.copyOf(leased.item(), Math.min(leased.item().length, SHOWN_BYTES));
                seen.add(
                        0,
                        "item '" + new String(shown, StandardCharsets.UTF_8)
                                + "' was delivered, but the load has not pushed it");
            }
        }
    }

    private void delivered(int number, Lease lease, Position take, int place) {
        Item item = item(number);
        if (item.stored >= 0 && item.stored != lease.item()) {
            String queue = lease.queueId() + "-";
            seen.add(
                    number,
                    "item " + number + " was stored twice, with the ids " + queue + item.stored + " and " + queue
                            + lease.item());
            return;
        }
        item.stored = lease.item();
        long bit = 1L << Math.min(lease.delivery(), Long.SIZE - 1);
        if ((item.deliveries & bit) != 0 && lease.delivery() < Long.SIZE - 1) {
            seen.add(number, "item " + number + " was delivered twice under the lease " + lease);
        }
        item.deliveries |= bit;
        if (lease.delivery() == 1) {
            item.firstTake = take;
            item.place = (short) place;
        }
    }

    /** Records the outcome of an acknowledgement. After a rejected one, the item must come again. */
    synchronized void acknowledged(LeasedItem leased, Outcome outcome) {
        numberOf(leased).ifPresent(number -> {
            Item item = item(number);
            if (outcome instanceof Outcome.Applied) {
                if (item.acknowledged > 0) {
                    seen.add(number, "item " + number + " was consumed twice");
                }
                item.acknowledged = leased.lease().delivery();
            }
            item.perhapsAcknowledged |= outcome instanceof Outcome.Unknown;
        });
    }

    /** Returns a sentence on the first confirmed item that no worker has consumed; empty if there is none. */
    synchronized Optional<String> firstUnconsumed() {
        for (int number = 1; number <= items.size(); number++) {
            if (item(number).push == Push.CONFIRMED && !item(number).isConsumed()) {
                return Optional.of("item " + number + " is the first confirmed item that was not consumed");
            }
        }
        return Optional.empty();
    }

    /**
     * Judges what is recorded.
     *
     * @param drained whether the queue is empty and no request is in flight; only then can an item be missing
     */
    synchronized Verdict judge(boolean drained) {
        Violations wrong = new Violations();
        wrong.numbers.or(seen.numbers);
        wrong.first = seen.first;
        findSharedIds(wrong);
        Map<Integer, Integer> previousOfProducer = new HashMap<>();
        for (int number = 1; number <= items.size(); number++) {
            Item item = item(number);
            String name = "item " + number;
            if (item.push == Push.REJECTED && item.deliveries != 0) {
                wrong.add(number, name + " was delivered, although its push was rejected");
            } else if (item.acknowledged > 0 && item.lastDelivery() > item.acknowledged) {
                wrong.add(number, name + " was delivered again after it was consumed");
            } else if (drained && item.push == Push.CONFIRMED && !item.isConsumed()) {
                wrong.add(
                        number,
                        name + " is lost: its push was confirmed, but "
                                + (item.deliveries == 0
                                        ? "it was never delivered"
                                        : "it left the queue without a confirmed acknowledgement"));
            }
            if (item.push == Push.CONFIRMED && item.firstTake != null) {
                Integer previous = previousOfProducer.put(item.producer, number);
                if (previous != null && item.wasTakenBefore(item(previous))) {
                    wrong.add(
                            number,
                            name + " was delivered before item " + previous
                                    + ", which the same producer had pushed earlier");
                }
            }
        }
        return new Verdict(
                confirmed,
                items.stream().filter(item -> item.push == Push.REJECTED).count(),
                items.stream().filter(item -> item.push == Push.UNKNOWN).count(),
                items.stream().filter(Item::isConsumed).count(),
                items.stream().filter(item -> item.lastDelivery() > 1).count(),
                wrong.numbers.cardinality(),
                wrong.first);
    }

    /** A cluster that has gone back in its history gives an id again. Workers may have consumed all that it forgot. */
    private void findSharedIds(Violations wrong) {
        // The id above the number, so that sorting brings equal ids together.
        long[] pairs = new long[items.size()];
        int count = 0;
        for (int number = 1; number <= items.size(); number++) {
            if (item(number).stored >= 0) {
                pairs[count++] = item(number).stored << Integer.SIZE | number;
            }
        }
        Arrays.sort(pairs, 0, count);
        for (int i = 1; i < count; i++) {
            if (pairs[i] >>> Integer.SIZE == pairs[i - 1] >>> Integer.SIZE) {
                int earlier = (int) pairs[i - 1];
                wrong.add(
                        earlier,
                        "item " + earlier + " was stored, and then forgotten: item " + (int) pairs[i]
                                + " got the same id");
            }
        }
    }

    private OptionalInt numberOf(LeasedItem leased) {
        String text = new String(leased.item(), StandardCharsets.ISO_8859_1);
        return NUMBER.matcher(text).matches() && Integer.parseInt(text) <= items.size()
                ? OptionalInt.of(Integer.parseInt(text))
                : OptionalInt.empty();
    }

    private Item item(int number) {
        return items.get(number - 1);
    }
}
