package org.ftqueue.it.check;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Reason;

/** What an executed operation answered. */
public sealed interface Result {

    /** An id, a size or a count. */
    record Number(long value) implements Result {
        @Override
        public String toString() {
            return Long.toString(value);
        }
    }

    /** What pop took or top saw, in order. */
    record Items(List<Integer> values) implements Result {
        public Items {
            values = List.copyOf(values);
        }

        @Override
        public String toString() {
            return values.stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]"));
        }
    }

    /** What take gave out, in order. */
    record Given(List<Delivery> deliveries) implements Result {
        public Given {
            deliveries = List.copyOf(deliveries);
        }

        @Override
        public String toString() {
            return deliveries.stream().map(Delivery::toString).collect(Collectors.joining(",", "[", "]"));
        }
    }

    /**
     * An item under a lease.
     *
     * @param id empty unless the take asked for records
     */
    record Delivery(Lease lease, int value, Optional<ItemId> id) {
        public Delivery {
            Objects.requireNonNull(lease, "lease");
        }

        @Override
        public String toString() {
            return lease + ":" + value + id.map(known -> ":" + known).orElse("");
        }
    }

    /**
     * The answer to a push that asked for ids and stored its items.
     *
     * @param ready how many items are ready now
     */
    record Stored(long ready, List<ItemId> ids) implements Result {
        public Stored {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return ids.stream().map(ItemId::toString).collect(Collectors.joining(",", ready + " ids ", ""));
        }
    }

    /** The state in which a delete or a retry found each of its items; empty for an item that it did not find. */
    record Found(List<Optional<ItemState>> states) implements Result {
        static final String NONE = "none";

        public Found {
            states = List.copyOf(states);
        }

        @Override
        public String toString() {
            return states.stream()
                    .map(state -> state.map(ItemState::word).orElse(NONE))
                    .collect(Collectors.joining(",", "found ", ""));
        }
    }

    /** One page of a listing. */
    record Listed(List<Row> rows) implements Result {
        public Listed {
            rows = List.copyOf(rows);
        }

        @Override
        public String toString() {
            return rows.stream().map(Row::toString).collect(Collectors.joining(",", "{", "}"));
        }
    }

    /** An item that a listing, a delete or a retry found. */
    record Row(ItemId id, int value, ItemState state) {
        @Override
        public String toString() {
            return id + ":" + value + ":" + state.word();
        }
    }

    /** A definite answer that something was not possible at that position. */
    record Rejected(Reason reason) implements Result {
        public Rejected {
            Objects.requireNonNull(reason, "reason");
        }

        @Override
        public String toString() {
            return reason.name();
        }
    }
}
