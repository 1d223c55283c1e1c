package org.ftqueue.lab.causal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What the next write of one client depends on, and its Lamport time. The nearest dependencies only, after COPS (Lloyd et
 * al., SOSP 2011, section 4): what a write was made to depend on need not be named beside the write. Not safe for use by
 * two threads.
 */
public class ClientContext {
    private static final int LONG = 1_024;

    private final Set<Dependency> dependencies = new LinkedHashSet<>();
    private final int longest;
    private long time;

    public ClientContext() {
        this(LONG);
    }

    /** @param longest how many dependencies are many */
    public ClientContext(int longest) {
        this.longest = longest;
    }

    public long time() {
        return time;
    }

    public List<Dependency> dependencies() {
        return new ArrayList<>(dependencies);
    }

    /**
     * The client should write before it reads more. While a data centre is cut off, nothing is known to be everywhere, and
     * one that only reads would name more and more. A write takes the place of all that it depends on.
     */
    public boolean isLong() {
        return dependencies.size() >= longest;
    }

    /** The client has let time pass on its own clock. */
    public void advance(long ticks) {
        if (ticks < 0 || ticks >= Version.MAX_TIME - time) {
            throw new IllegalArgumentException("a clock at " + time + " cannot advance by " + ticks + " ticks");
        }
        time += ticks;
    }

    /** Its home has shown it a value. */
    public void read(Answer.Value answer) {
        Write write = answer.write();
        time = Math.max(time, write.version().time());
        write.dependencies().forEach(dependencies::remove);
        if (!answer.appliedEverywhere()) {
            dependencies.add(write.asDependency());
        }
    }

    /** Its home has shown its own write, which depends on all that was known before. */
    public void wrote(Write write) {
        time = Math.max(time, write.version().time());
        dependencies.clear();
        dependencies.add(write.asDependency());
    }
}
