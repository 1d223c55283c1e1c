package org.ftqueue.shell.command.batch;

import org.ftqueue.api.Label;
import org.ftqueue.shell.command.queue.RowOptions;
import picocli.CommandLine.Parameters;

/** The batch that a command is about. */
final class BatchArgument {
    @Parameters(index = "0", paramLabel = "BATCH", description = "Name of the batch: 1 to 255 bytes of text.")
    private String name = "";

    /** Returns the name; throws a usage failure if it is empty or too long. */
    Label name() {
        return RowOptions.key("the name of a batch", name);
    }
}
