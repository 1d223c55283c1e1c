package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;

/** Reads items page by page, and holds one page at a time. For one thread; its methods block. */
final class ItemListing {
    private final Function<Query, Operations.Done> read;
    private final int bodyBytes;
    private long left;
    private boolean more;
    private boolean fullPages;
    private Field position = Field.onlyData("position", Cell.ABSENT);

    /**
     * @param read      runs a query
     * @param count     most items of all queues together
     * @param bodyBytes most bytes of each body
     */
    ItemListing(Function<Query, Operations.Done> read, long count, int bodyBytes) {
        this.read = read;
        this.left = count;
        this.bodyBytes = bodyBytes;
    }

    /** Reads full pages however small the count is, for a listing in which few items may be wanted. Returns this listing. */
    ItemListing withFullPages() {
        fullPages = true;
        return this;
    }

    /** Passes the items of one queue that pass the filter and are wanted to {@code pages}; never an empty list. */
    void list(QueueRef queue, ItemFilter filter, Predicate<QueuedItem> wanted, Consumer<List<QueuedItem>> pages) {
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            if (left == 0) {
                more = true;
                return;
            }
            // One item more than is wanted shows whether the listing ends here.
            int count = fullPages ? Query.MAX_PAGE : (int) Math.min(left, Query.MAX_PAGE - 1) + 1;
            var query = new Query.Items(queue, filter, from, count, bodyBytes);
            Operations.Done done = read.apply(query);
            position = done.position();
            ItemPage page = ItemOps.ITEMS.decodeReply(done.applied().reply());
            List<QueuedItem> items = page.items().stream().filter(wanted).toList();
            if (items.size() > left) {
                more = true;
                items = items.subList(0, (int) left);
            }
            left -= items.size();
            if (!items.isEmpty()) {
                pages.accept(items);
            }
            from = page.next();
        } while (from.isPresent());
    }

    /** Returns whether the count ended the listing before it had looked at all items. */
    boolean more() {
        return more;
    }

    /** Returns the position of the last page that was read. */
    Field position() {
        return position;
    }
}
