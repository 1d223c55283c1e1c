package org.ftqueue.it.bench.sequencer;

import java.io.IOException;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastGroup;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastPlan;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastRun;

/** Whose total order. */
enum MulticastSystem {
    FTQUEUE("FTQueue"),
    JGROUPS("JGroups");

    private final String title;

    MulticastSystem(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    MulticastRun run(MulticastPlan plan) throws IOException, InterruptedException {
        return switch (this) {
            case FTQUEUE -> MulticastGroup.run(plan);
            case JGROUPS -> MulticastGroup.run(plan, JGroupsProgram.class);
        };
    }
}
