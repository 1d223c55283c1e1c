package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.PartialWork;

/** Prints a listing of items page by page. If it ends early, the failure says that the output is incomplete. Used once. */
final class PrintedPages {
    private final PartialWork work;
    private long items;

    PrintedPages(PartialWork work) {
        this.work = work;
    }

    /**
     * Blocks until all is printed, and returns the number of items.
     *
     * @param listing passes each page to its argument
     * @param printer writes one page
     */
    long print(Consumer<Consumer<List<QueuedItem>>> listing, Consumer<List<QueuedItem>> printer) {
        return work.run(this::position, () -> {
            listing.accept(page -> items += work.blocking(() -> {
                printer.accept(page);
                return page.size();
            }));
            return items;
        });
    }

    private Failure position(Failure failure) {
        return items == 0 && failure.isDefinite()
                ? failure
                : failure.at("the output is incomplete after item " + items
                        + "; nothing was changed, so discard it and run the command again");
    }
}
