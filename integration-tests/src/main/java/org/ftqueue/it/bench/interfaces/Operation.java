package org.ftqueue.it.bench.interfaces;

/** The work that a {@link Client} does on the jobs of a {@link Request}. Without a worker, a client has one request in flight. */
enum Operation {
    /** Pushes the jobs in batches. */
    PUSH,
    /** Pushes one job at a time. */
    PUSH_ONE,
    /** Pushes the jobs in batches, each job with its own tenant. */
    PUSH_TENANTS,
    /** Pushes the jobs in batches, each job with its body as a unique key until done. */
    PUSH_UNIQUE,
    /** Takes a batch and acknowledges it, until all jobs are done. */
    TAKE,
    /** Runs a worker with {@link Request#PARALLEL} empty handlers. */
    WORK,
    /** Lists the jobs with their bodies. */
    LIST,
    /** Writes the id and the body of each job as a line of JSON. */
    EXPORT,
    /** Runs one job at a time, which stores {@link Request#STEPS} steps. */
    STEPS,
    /** Runs a worker with {@link Request#PARALLEL} handlers, which insert a row in {@code once}. */
    ONCE,
    /** Creates the outbox and starts a relay, which runs until the client ends. The stage then commits the rows. */
    RELAY,
    /** Sends one chat message at a time to the account with the queue's name. */
    SEND,
    /** Logs in to the account with the queue's name, and reads and acknowledges its messages. */
    READ
}
