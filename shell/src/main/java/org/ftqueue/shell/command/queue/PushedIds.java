package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemId;

/** The ids of a push of any size. Ids in a row take the memory of two, so a file of millions of lines needs little. */
final class PushedIds implements Iterable<String> {
    private record Run(ItemId first, long count) {}

    private final List<Run> runs = new ArrayList<>();

    /** Adds the ids of one step, in the order of its items. */
    void add(List<ItemId> ids) {
        for (ItemId id : ids) {
            Run last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
            if (last != null && last.first().plus(last.count()).equals(id)) {
                runs.set(runs.size() - 1, new Run(last.first(), last.count() + 1));
            } else {
                runs.add(new Run(id, 1));
            }
        }
    }

    /** Returns the only id, or the first and the last; empty if there is none. */
    Optional<String> brief() {
        if (runs.isEmpty()) {
            return Optional.empty();
        }
        Run end = runs.get(runs.size() - 1);
        ItemId first = runs.get(0).first();
        ItemId last = end.first().plus(end.count() - 1);
        return Optional.of(first.equals(last) ? first.toString() : first + " … " + last);
    }

    @Override
    public Iterator<String> iterator() {
        return new Iterator<>() {
            private int run;
            private long place;

            @Override
            public boolean hasNext() {
                return run < runs.size();
            }

            @Override
            public String next() {
                Run current = runs.get(run);
                String id = current.first().plus(place++).toString();
                if (place == current.count()) {
                    run++;
                    place = 0;
                }
                return id;
            }
        };
    }
}
