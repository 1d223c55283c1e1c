package org.ftqueue.shell.command.group;

import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.command.queue.RowOptions;
import picocli.CommandLine.Parameters;

/** The queue and the group that a command changes. */
final class GroupArgument {
    @Parameters(index = "0", paramLabel = "LABEL", description = "Label of the fair queue.")
    private String label = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The group, as in 'ftq queue push --group KEY'.")
    private String key = "";

    QueueRef queue() {
        return QueueRef.of(RowOptions.key("a label", label));
    }

    Label group() {
        return RowOptions.key("the key of a group", key);
    }

    /** Returns whether the key is what a table shows for no group. */
    boolean isDash() {
        return key.equals("-");
    }

    /** Returns both names for a remark, which makes their control characters visible. */
    String display() {
        return "group '" + key + "' of queue '" + label + "'";
    }
}
