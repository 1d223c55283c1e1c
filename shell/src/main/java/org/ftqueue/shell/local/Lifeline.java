package org.ftqueue.shell.local;

import java.io.IOException;
import java.io.OutputStream;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.environment.ExitCode;

/**
 * Ends the processes of a temporary cluster with the {@code ftq} that started them, also after {@code kill -9}. Their standard input
 * is a pipe that only that {@code ftq} holds, so the kernel closes it.
 */
public final class Lifeline {
    private static final String VARIABLE = "FTQ_ENDS_WITH_INPUT";

    private Lifeline() {}

    /** Makes the process that the builder starts end with this one. Its standard input must stay open. */
    static void attach(ProcessBuilder builder) {
        builder.redirectInput(ProcessBuilder.Redirect.PIPE).environment().put(VARIABLE, "yes");
    }

    /** If this process was started with a lifeline, halts it when its parent has ended. Returns at once. */
    public static void watch() {
        if (System.getenv(VARIABLE) != null) {
            DaemonThreads.start("lifeline", Lifeline::haltAtEndOfInput);
        }
    }

    private static void haltAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException broken) {
            // The same as its end.
        }
        // Nobody will read the data, so no orderly stop is needed.
        Runtime.getRuntime().halt(ExitCode.INTERRUPTED.code());
    }
}
