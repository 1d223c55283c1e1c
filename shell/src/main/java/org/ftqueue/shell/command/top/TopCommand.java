package org.ftqueue.shell.command.top;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.FullScreen;
import org.ftqueue.shell.interactive.Terminals;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "top",
        description = {
            "Show a live view of a cluster's nodes and busiest queues, until q or Ctrl-C.",
            "Keys: q quits; b s a p o l sort queues by traffic, size, oldest job, pushes, pops, label; space",
            "pauses; arrows and page keys scroll; ? shows the keys.",
            "Rates are averages since the previous sample. Purged jobs count in growth/s, but not as pops.",
            "Wait and run time are the 95th percentiles of the last 5 to 10 minutes.",
            "Each sample reads up to 10,000 queues; the following samples read the rest.",
            "Without a terminal, each sample is printed: as a table, as one JSON object per line, or as one CSV",
            "or plain line. Exit code 4 if no node answered in the last sample.",
            "Plain output has eleven columns, separated by tabs: time, cluster, standing, leader, term,",
            "answering, members, queues, items, pushes/s, pops/s."
        },
        footer = {
            "",
            "Examples:",
            "  ftq top",
            "  ftq top --interval 5s --sort size",
            "  ftq top --count 60 -o csv > minute.csv",
            "  ftq top -o json | jq -c '.queues[:3]'"
        })
public final class TopCommand extends ShellCommand {
    /** As people type them. */
    static final class Orders extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Orders() {
            super(Top.orders());
        }
    }

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(1);

    @Option(
            names = "--interval",
            paramLabel = "DURATION",
            defaultValue = "1s",
            description = "Time between samples, at least 100ms (default: 1s).")
    private Duration interval;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Print this many samples and exit (default: run until Ctrl-C).")
    private Integer count;

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            defaultValue = "busy",
            completionCandidates = Orders.class,
            description = "Sort order of the queues: busy, size, age, pushes, pops or label (default: busy).")
    private String sort;

    @Override
    protected ExitCode run(Invocation shell) {
        check();
        Top top = Invocation.checked(() -> new Top(shell.clusterFor("'top'"), interval, sort));
        requireListing(shell);
        Optional<FullScreen> screen = screen(shell);
        try {
            return show(top, screen, shell);
        } catch (InterruptedException | InterruptedIOException enough) {
            // Ctrl-C is how watching ends, and nothing to tell.
            return ExitCode.INTERRUPTED;
        }
    }

    /** Throws the leader's refusal if the cluster's level lacks the listing. The samples take any failure for a passing one. */
    private static void requireListing(Invocation shell) {
        if (shell.view()
                .leader()
                .filter(leader -> ManagementOps.DESCRIBE_ALL
                        .level()
                        .isAbove(leader.levels().cluster()))
                .isPresent()) {
            new Operations(shell).readNow(new Query.DescribeAll(new Query.ListQueues("*", 0, 1)));
        }
    }

    private ExitCode show(Top top, Optional<FullScreen> screen, Invocation shell)
            throws InterruptedException, InterruptedIOException {
        if (screen.isEmpty()) {
            boolean answered = top.print(shell.output(), count == null ? OptionalInt.empty() : OptionalInt.of(count));
            return answered ? ExitCode.APPLIED : ExitCode.UNAVAILABLE;
        }
        try (FullScreen whole = screen.get()) {
            top.draw(whole);
        }
        return ExitCode.APPLIED;
    }

    private void check() {
        if (interval.compareTo(SHORTEST) < 0) {
            throw Failure.usage("--interval " + interval.toMillis() + "ms is too short; 100ms is the shortest");
        }
        if (interval.compareTo(LONGEST) > 0) {
            throw Failure.usage("--interval " + interval.toMinutes() + "m is too long; 1h is the longest");
        }
        if (count != null && count < 1) {
            throw Failure.usage("--count " + count + ": at least one sample");
        }
    }

    /** A format that was chosen, or a number of samples, means that somebody wants to keep what is printed. */
    private Optional<FullScreen> screen(Invocation shell) {
        if (count != null
                || shell.options().chosenFormat().isPresent()
                || shell.inputUse().isScript()) {
            return Optional.empty();
        }
        return Terminals.openScreen(shell.environment());
    }
}
