package org.ftqueue.it.load.work;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads;

/** Workers, and one client who has work for every four of them, in the background until {@link #finish}. Leases may run on then. */
public final class WorkLoad extends UserThreads {
    private static final int WORKERS_OF_A_PUSHER = 4;

    private WorkLoad(List<User> users, long seed) {
        super(users, seed);
    }

    /**
     * Creates the queues and starts the clients.
     *
     * @param queues writes down that they were created
     */
    public static WorkLoad start(
            int workers, ClientOptions options, WorkRecorder recorder, Recorder queues, long seed) {
        try (RecordingClient creator = new RecordingClient(options, queues)) {
            WorkQueues work = WorkQueues.create(creator);
            List<User> all = new ArrayList<>();
            for (int i = 0; i < workers; i++) {
                all.add(new Worker(options, recorder, work));
                if (i % WORKERS_OF_A_PUSHER == 0) {
                    all.add(new Pusher(options, recorder, work.tasks()));
                }
            }
            return new WorkLoad(all, seed);
        }
    }
}
