package org.ftqueue.it.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
     * @param id     empty unless the take asked for records
     * @param fields further parts of its record
     */
    record Delivery(Lease lease, int value, Optional<ItemId> id, Fields fields) {
        public Delivery {
            Objects.requireNonNull(lease, "lease");
        }

        @Override
        public String toString() {
            return lease + ":" + value + id.map(known -> ":" + known).orElse("")
                    + (fields.equals(Fields.NONE) ? "" : ":" + fields);
        }
    }

    /**
     * The answer to a push that asked for ids, and stored its items or found its unique key taken.
     *
     * @param ready how many items are ready now; -1 if the key was taken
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

    /** Named values of a record, written as {@code (done=2;state=open)}. A value has no blank, comma or semicolon. */
    record Fields(Map<String, String> values) implements Result {
        public static final Fields NONE = new Fields(Map.of());

        public Fields {
            values = Map.copyOf(values);
        }

        /** Reads the text of {@link #toString}. */
        static Fields parse(String text) {
            return new Fields(Arrays.stream(text.substring(1, text.length() - 1).split(";"))
                    .filter(field -> !field.isEmpty())
                    .map(field -> field.split("=", 2))
                    .collect(Collectors.toMap(field -> field[0], field -> field[1])));
        }

        /** Returns these fields and one more, with the text of the value. */
        public Fields with(String name, Object value) {
            Map<String, String> more = new HashMap<>(values);
            more.put(name, value.toString());
            return new Fields(more);
        }

        /** Returns these fields, and one more if the value is present. */
        public Fields withAny(String name, Optional<?> value) {
            return value.map(present -> with(name, present)).orElse(this);
        }

        public Optional<String> get(String name) {
            return Optional.ofNullable(values.get(name));
        }

        @Override
        public String toString() {
            return values.entrySet().stream().map(Object::toString).sorted().collect(Collectors.joining(";", "(", ")"));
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
