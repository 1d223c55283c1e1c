package org.ftqueue.statemachine.meter;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.statemachine.queue.state.JobEvents;
import org.ftqueue.statemachine.queue.state.JobEvents.Ending;

/** The tasks of the latest running jobs whose bodies went to disk. These tend to be the slow ones, whose names matter most. */
final class SpilledNames {
    private static final int MOST_JOBS = 4_000;
    private static final int ENTRY_BYTES = 72;

    private final Map<Job, String> names = new LinkedHashMap<>();

    private record Job(int queueId, long number) {}

    void add(JobEvents.Spilled job) {
        names.put(new Job(job.queueId(), job.number()), job.task());
        if (names.size() > MOST_JOBS) {
            names.remove(names.keySet().iterator().next());
        }
    }

    /** Returns the task of an attempt, or an empty string. It keeps the name of a failed job, which its worker may still acknowledge. */
    String taskOf(JobEvents.Ended attempt) {
        if (names.isEmpty() || !attempt.task().isEmpty()) {
            return attempt.task();
        }
        Job job = new Job(attempt.queueId(), attempt.number());
        String name = attempt.ending() == Ending.ACKNOWLEDGED ? names.remove(job) : names.get(job);
        return name == null ? "" : name;
    }

    long heldBytes() {
        return names.values().stream()
                .mapToLong(name -> ENTRY_BYTES + QueueJobs.heldBytes(name))
                .sum();
    }
}
