package org.ftqueue.shell;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.ftqueue.env.LogOutput;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.local.Lifeline;

/** Entry point of the command line. */
public final class Ftq {

    private Ftq() {}

    public static void main(String[] arguments) {
        Lifeline.watch();
        if (arguments.length > 1 && arguments[0].equals("node") && arguments[1].equals("start")) {
            // Here and not in logback.xml, of which an upgrade keeps the operator's copy.
            System.setOut(new PrintStream(LogOutput.standard(), false, StandardCharsets.UTF_8));
            try {
                ShutdownHook.add(new Thread(LogOutput.standard()::drain, "drain-log"));
            } catch (Failure interrupted) {
                return;
            }
        } else if (System.getProperty("java.util.logging.config.file") == null) {
            // The client library warns through the JDK's logging, whose own format has two lines and names a class.
            System.getProperties().putIfAbsent("java.util.logging.SimpleFormatter.format", "ftq: %5$s%6$s%n");
        }
        System.exit(exitCode(arguments));
    }

    private static int exitCode(String[] arguments) {
        try {
            return FtqRoot.run(Environment.ofProcess(), List.of(arguments));
        } catch (OutOfMemoryError full) {
            long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
            System.err.println("ftq: this command needs more than its " + mebibytes
                    + " MiB of memory; raise the limit with FTQ_CLI_OPTS=-Xmx2g. Part of its work may have"
                    + " been applied.");
            return ExitCode.CONFIGURATION.code();
        } catch (LinkageError | StackOverflowError broken) {
            // Left alone, the JVM would end with 1, which means that the cluster said no.
            System.err.println("ftq: this is a bug in ftq or its installation, please report it: " + broken);
            return ExitCode.BUG.code();
        }
    }
}
