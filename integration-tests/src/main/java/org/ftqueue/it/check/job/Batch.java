package org.ftqueue.it.check.job;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.BatchInfo;

/** One batch of the {@link JobModel}. Unlike a node, it keeps no counters, and counts its members each time. */
final class Batch {
    final String name;
    final Job followUp;
    final Set<Job> members = new HashSet<>();
    boolean always;
    BatchInfo.State state = BatchInfo.State.OPEN;
    private Optional<Counts> atEnd = Optional.empty();

    record Counts(int pending, int done, int failed) {}

    Batch(String name, Job followUp, boolean always) {
        this.always = always;
        this.name = name;
        this.followUp = followUp;
    }

    /** Returns the counts of its members, which no longer change once it has finished. */
    Counts counts() {
        return atEnd.orElseGet(this::count);
    }

    void finish() {
        atEnd = Optional.of(count());
        state = BatchInfo.State.FINISHED;
    }

    private Counts count() {
        int pending = 0;
        int done = 0;
        int failed = 0;
        for (Job member : members) {
            switch (member.state) {
                case PLANNED, READY, DELAYED, LEASED -> pending++;
                case ACKNOWLEDGED, POPPED -> done++;
                case DEAD, DELETED, CANCELLED -> failed++;
            }
        }
        return new Counts(pending, done, failed);
    }

    @Override
    public String toString() {
        return state.word() + " batch " + name + " with " + counts();
    }
}
