package org.ftqueue.it.once;

/** An example application whose job does {@code balance = balance + cents} on one row. */
public interface BookingShop {
    /**
     * A database on 127.0.0.1, without a password. It is {@code postgres} with that user, or in MariaDB {@code shop} with the user
     * {@code root}. The port stays at a failover.
     */
    record Database(boolean postgres, int port) {}

    String queue();

    byte[] job(long number, long cents);

    /** Returns the table with the column {@code balance}. */
    String table();

    /** Creates the tables and the row, unless a worker does so at its start. */
    default void prepare(Database database) throws Exception {}

    /** Returns the command of a worker, which must run its handlers in that process. The caller sets {@code FTQ_CONNECT} and the log. */
    ProcessBuilder worker(Database database);
}
