package org.ftqueue.it.bench;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;

/**
 * A queue of many ready items of 16 bytes, for the benchmarks of listings.
 *
 * @param items how many it has; they have the numbers from 0
 */
record LongQueue(FtqClient client, int id, int items) {
    /** Items of a page. */
    static final int PAGE = 100;

    /** Passes no item, although its text begins as every body does. */
    static final ItemFilter NO_MATCH = ItemFilter.ALL.matching("job 9");

    private static final byte[] BODY = "job 0123456789ab".getBytes(StandardCharsets.US_ASCII);
    private static final int BATCHES_IN_FLIGHT = 4;

    /**
     * Creates the queue, and returns when it has all its items.
     *
     * @throws IllegalArgumentException if they do not fill a page
     */
    static LongQueue fill(FtqClient client, int items) {
        if (items < PAGE) {
            throw new IllegalArgumentException("the queue needs at least " + PAGE + " items, not " + items);
        }
        int id = client.create(Label.of("long")).join();
        int batch = QueueCommand.MAX_BATCH;
        Batches.run(
                (items + batch - 1) / batch,
                BATCHES_IN_FLIGHT,
                i -> client.push(QueueRef.of(id), Collections.nCopies(Math.min(batch, items - i * batch), BODY)));
        return new LongQueue(client, id, items);
    }

    /** Returns the cursor that a listing has when it reaches the item with this number. */
    Optional<ItemPage.Cursor> at(long number) {
        return Optional.of(new ItemPage.Cursor(id, number, items));
    }

    /** Reads one page; from the head if there is no cursor. */
    CompletableFuture<ItemPage> page(ItemFilter filter, Optional<ItemPage.Cursor> from) {
        return client.items(QueueRef.of(id), filter, from, PAGE);
    }
}
