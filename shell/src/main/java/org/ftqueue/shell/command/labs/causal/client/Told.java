package org.ftqueue.shell.command.labs.causal.client;

import java.time.Duration;
import java.util.List;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Need;
import org.ftqueue.lab.causal.Write;

/** What a client is told. */
sealed interface Told {

    /**
     * Its write is shown at its home.
     *
     * @param waited since it was made; nothing if it was shown at once
     */
    record Written(Write write, Duration waited) implements Told {}

    /** Its write is made and kept, but not shown yet. */
    record Waits(Write write, List<Need> needs) implements Told {
        public Waits {
            needs = List.copyOf(needs);
        }
    }

    record Value(Write write) implements Told {}

    /** What its home shows, in the order in which it was shown. */
    record Board(List<Write> writes) implements Told {
        public Board {
            writes = List.copyOf(writes);
        }
    }

    /** @param lamportTime of the client */
    record Time(long lamportTime) implements Told {}

    /** @param dependencies of its next write */
    record Context(String client, int home, long lamportTime, List<Dependency> dependencies) implements Told {
        public Context {
            dependencies = List.copyOf(dependencies);
        }
    }

    record Help(List<String> lines) implements Told {
        public Help {
            lines = List.copyOf(lines);
        }
    }
}
