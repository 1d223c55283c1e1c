package org.ftqueue.it.load.work;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads;

/**
 * Workers, and one client who has work for every four of them, in the background until {@link #finish}. Operators
 * also list, delete and retry items, and pause queues, and {@link PacedWork} is done beside. Leases and pauses may run on at the end.
 */
public final class WorkLoad extends UserThreads {
    private static final int WORKERS_OF_A_PUSHER = 4;

    /** The first of so many workers, and its pusher, use the Python client. */
    private static final int WORKERS_PER_PYTHON = 8;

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
            Supplier<WorkClient> java = () -> new WorkClient(options, recorder);
            Supplier<RecordedWork> python = () -> new PythonWorkClient(options, recorder);
            return new WorkLoad(newUsers(workers, creator, java, python, recorder), seed);
        }
    }

    /** Creates the queues, and returns their users. The two suppliers open a new connection for each call. */
    static List<User> newUsers(
            int workers,
            RecordingClient creator,
            Supplier<WorkClient> java,
            Supplier<RecordedWork> python,
            WorkRecorder recorder) {
        WorkQueues work = WorkQueues.create(creator);
        List<User> all = new ArrayList<>();
        for (int i = 0; i < workers; i++) {
            boolean inPython = i % WORKERS_PER_PYTHON == 0;
            Supplier<RecordedWork> clients = inPython ? python : java::get;
            all.add(new Worker(clients, recorder, work, work::any));
            if (i % WORKERS_OF_A_PUSHER == 0) {
                all.add(new Pusher(clients.get(), recorder, work.tasks()));
            }
        }
        if (workers > 0) {
            int mostlyPaused = work.mostlyPaused();
            all.add(new Pusher(java.get(), recorder, mostlyPaused));
            all.add(new ItemOperator(java.get(), work.all()));
            // Only this queue is long enough for deletions from its middle to last until a snapshot.
            all.add(new ItemOperator(java.get(), List.of(mostlyPaused)));
            all.add(new Pauser(java.get(), recorder, mostlyPaused, Pauser.MOSTLY));
            // Otherwise workers take nearly every dead letter before an operator can retry it.
            all.add(new Pauser(java.get(), recorder, work.deadLetters(), Pauser.HALF_OF_THE_TIME));
            all.add(new Pauser(java.get(), recorder, work.tasks(), Pauser.RARELY));
            all.addAll(PacedWork.users(creator, java, recorder, work));
        }
        return all;
    }
}
