package org.ftqueue.internal.worker;

import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.Requests;

/** What the outbox relay needs of a client beyond its API. For FTQueue's own libraries, not for applications. */
public final class RelayAccess {
    private RelayAccess() {}

    /** Returns the states of jobs for a client without a worker. */
    public static JobStates statesOf(FtqClient client) {
        return new JobStates(new Requests(client.dispatcher()));
    }

    /** Returns the client of a worker, for its relays. It must not be closed. */
    public static FtqClient clientOf(JobStates worker) {
        return new FtqClient(worker.client().dispatcher());
    }
}
