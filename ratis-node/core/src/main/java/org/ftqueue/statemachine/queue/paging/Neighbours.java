package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Says which items of a group may share a pack from level 4 on: only neighbours, as in the list. All others go to the index. Packs of
 * interleaved groups would overlap, and a page of a listing would need a chunk of each.
 */
final class Neighbours {
    /** Fewer items are not worth a chunk of their own. */
    private static final int LEAST_ITEMS = 64;

    private Neighbours() {}

    /** Returns whether these items, in ascending order, are to be packed. */
    static boolean fillAPack(List<StoredItem> items) {
        return items.size() >= LEAST_ITEMS
                && areDense(
                        items.size(),
                        items.get(0).number(),
                        items.get(items.size() - 1).number());
    }

    /** Divides parts, in the order of their first numbers, into runs that may each become one pack. */
    static List<List<ColdPart>> runsOf(List<ColdPart> parts) {
        List<List<ColdPart>> runs = new ArrayList<>();
        List<ColdPart> run = new ArrayList<>();
        long items = 0;
        long last = 0;
        for (ColdPart part : parts) {
            items += part.size();
            last = Math.max(last, part.last());
            if (run.isEmpty() || !areDense(items, run.get(0).first(), last)) {
                run = new ArrayList<>();
                runs.add(run);
                items = part.size();
                last = part.last();
            }
            run.add(part);
        }
        return runs;
    }

    /** With more than two thirds of its numbers, a run can share only a part of its range with another run. */
    private static boolean areDense(long items, long first, long last) {
        return 3 * items > 2 * (last - first + 1);
    }
}
