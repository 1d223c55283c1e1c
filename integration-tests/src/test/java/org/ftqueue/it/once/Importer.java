package org.ftqueue.it.once;

/**
 * An application with one long job in the queue {@code imports}. For each thousand rows from its checkpoint {@code row} on, the job runs
 * {@code SELECT read_source(START)}. Then, in a once, it inserts the numbers into {@code imported_rows} and pushes one job that names
 * START to {@code imported}. Then it stores the checkpoint, and reports its progress.
 */
public interface Importer {
    /** Creates the tables of FTQueue, unless a worker does so. */
    default void prepare(BookingShop.Database database) throws Exception {}

    byte[] job(int rows);

    /** As {@link BookingShop#worker}, with a lease and a grace period of a few seconds. */
    ProcessBuilder worker(BookingShop.Database database);
}
