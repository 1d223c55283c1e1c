package org.ftqueue.it.load.work;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads;

/**
 * Workers, and one client who has work for every four of them, in the background until {@link #finish}. With all opcodes, operators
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
            int workers, Opcodes opcodes, ClientOptions options, WorkRecorder recorder, Recorder queues, long seed) {
        try (RecordingClient creator = new RecordingClient(options, queues)) {
            WorkQueues work = WorkQueues.create(creator, opcodes);
            List<User> all = new ArrayList<>();
            for (int i = 0; i < workers; i++) {
                boolean inPython = opcodes == Opcodes.ALL && i % WORKERS_PER_PYTHON == 0;
                Supplier<RecordedWork> clients =
                        () -> inPython ? new PythonWorkClient(options, recorder) : new WorkClient(options, recorder);
                all.add(new Worker(clients, recorder, work, work::any, opcodes));
                if (i % WORKERS_OF_A_PUSHER == 0) {
                    all.add(new Pusher(clients.get(), recorder, work.tasks(), opcodes));
                }
            }
            if (workers > 0 && opcodes == Opcodes.ALL) {
                int mostlyPaused = work.mostlyPaused().orElseThrow();
                all.add(new Pusher(new WorkClient(options, recorder), recorder, mostlyPaused, opcodes));
                all.add(new ItemOperator(options, recorder, work.all()));
                // Only this queue is long enough for deletions from its middle to last until a snapshot.
                all.add(new ItemOperator(options, recorder, List.of(mostlyPaused)));
                all.add(new Pauser(options, recorder, mostlyPaused, Pauser.MOSTLY));
                // Otherwise workers take nearly every dead letter before an operator can retry it.
                all.add(new Pauser(options, recorder, work.deadLetters(), Pauser.HALF_OF_THE_TIME));
                all.add(new Pauser(options, recorder, work.tasks(), Pauser.RARELY));
                all.addAll(PacedWork.users(creator, options, recorder, work));
            }
            return new WorkLoad(all, seed);
        }
    }
}
