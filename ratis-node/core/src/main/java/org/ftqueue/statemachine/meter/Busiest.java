package org.ftqueue.statemachine.meter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A bounded table that tends to keep its busiest keys. While it is full it refuses new keys, so a flood of them costs little and
 * displaces nothing. After a refusal, the next {@link #trim} frees a quarter of the places, so a key that recurs gets one in time.
 */
final class Busiest<K, V> {
    private static final int OBJECT_BYTES = 168;
    private static final int ENTRY_BYTES = 56;

    private final Quota quota;
    private final ToLongFunction<V> weight;
    private Map<K, V> entries = new LinkedHashMap<>();
    private boolean refused;

    /** The places that several tables share. */
    static final class Quota {
        private final int mostOfOne;
        private final int mostOfAll;
        private int used;

        Quota(int mostOfOne, int mostOfAll) {
            this.mostOfOne = mostOfOne;
            this.mostOfAll = mostOfAll;
        }

        /** Trims all its tables. If places are short, the largest tables give up theirs, until a quarter is free. */
        void trim(List<? extends Busiest<?, ?>> tables) {
            int share = mostOfOne;
            if (used == mostOfAll) {
                while (usedAt(share, tables) > threeQuarters(mostOfAll)) {
                    share--;
                }
            }
            for (Busiest<?, ?> table : tables) {
                table.trim(share);
            }
        }

        private static int usedAt(int share, List<? extends Busiest<?, ?>> tables) {
            return tables.stream()
                    .mapToInt(table -> Math.min(share, table.values().size()))
                    .sum();
        }
    }

    Busiest(Quota quota, ToLongFunction<V> weight) {
        this.quota = quota;
        this.weight = weight;
    }

    private static int threeQuarters(int places) {
        return places - places / 4;
    }

    @Nullable
    V get(K key) {
        return entries.get(key);
    }

    /** Returns whether a new key may be added, and otherwise notes the refusal. */
    boolean admits() {
        refused |= entries.size() == quota.mostOfOne;
        return entries.size() < quota.mostOfOne && quota.used < quota.mostOfAll;
    }

    /** Adds a new key that it {@link #admits}, and returns the value. */
    V add(K key, V value) {
        entries.put(key, value);
        quota.used++;
        return value;
    }

    /** Returns the value that the key had, or null. */
    @Nullable
    V remove(K key) {
        V removed = entries.remove(key);
        quota.used -= removed == null ? 0 : 1;
        return removed;
    }

    /** Returns the values that it has removed. */
    List<V> removeIf(Predicate<V> outdated) {
        return removeAll(entries.entrySet().stream()
                .filter(entry -> outdated.test(entry.getValue()))
                .toList());
    }

    /** Keeps at most so many keys, or fewer after a refusal. Returns the values that it has removed. */
    List<V> trim(int most) {
        int kept = refused ? Math.min(most, threeQuarters(quota.mostOfOne)) : most;
        refused = false;
        return entries.size() <= kept ? List.of() : removeAll(ranked().subList(kept, entries.size()));
    }

    private List<V> removeAll(List<Map.Entry<K, V>> removed) {
        List<V> values = removed.stream().map(Map.Entry::getValue).toList();
        if (!removed.isEmpty()) {
            removed.forEach(entry -> remove(entry.getKey()));
            // A hash table never shrinks.
            entries = new LinkedHashMap<>(entries);
        }
        return values;
    }

    /** Returns the busiest first, and of equal ones the newest, which has had the least time to recur. */
    List<Map.Entry<K, V>> ranked() {
        List<Map.Entry<K, V>> ranked = new ArrayList<>(entries.entrySet());
        Collections.reverse(ranked);
        ranked.sort(Map.Entry.comparingByValue(Comparator.comparingLong(weight).reversed()));
        return ranked;
    }

    Collection<V> values() {
        return Collections.unmodifiableCollection(entries.values());
    }

    long heldBytes(ToLongBiFunction<K, V> ofEntry) {
        return OBJECT_BYTES
                + entries.entrySet().stream()
                        .mapToLong(entry -> ENTRY_BYTES + ofEntry.applyAsLong(entry.getKey(), entry.getValue()))
                        .sum();
    }
}
