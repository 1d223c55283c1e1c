package org.ftqueue.it.once;

import java.util.Optional;
import org.ftqueue.it.upgrade.Release;

/**
 * An application whose job in the queue {@code billing} reads a customer's rows of {@code orders}. For each, a once adds 1
 * to {@code bills}, and pushes a job with {@code order-ID} to {@code receipts}. It has no checkpoints.
 */
interface Biller {
    /** Creates the tables of FTQueue, unless a worker does so. */
    default void prepare(BookingShop.Database database) throws Exception {}

    /** Returns the body of a job. With {@code rereads}, it also calls once for the orders that are billed */
    byte[] job(int customer, boolean rereads);

    /** As {@link BookingShop#worker}, with a lease of a few seconds, and with the libraries of this release if one is given. */
    ProcessBuilder worker(BookingShop.Database database, Optional<Release> release);
}
