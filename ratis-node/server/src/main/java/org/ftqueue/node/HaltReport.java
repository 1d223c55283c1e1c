package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.OperationName;
import org.ftqueue.env.FileErrors;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.observe.EventLog;
import org.ftqueue.schedule.Step;
import org.ftqueue.statemachine.BrokenState;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.text.StackTraces;

/** Explains an exception that halts a node. The text has no body and no secret. */
public record HaltReport(BrokenState broken) {
    private static final int MOST_QUEUES = 20;

    /** Logs the report, and writes it to the {@link HaltFile}. Blocks. */
    void publish(String why, Path directory, EventLog events) {
        String text = text(why, directory.toAbsolutePath());
        events.haltReport(why, text, broken.cause());
        try {
            new HaltFile(broken.isBug() ? broken.index() : BrokenState.NO_ENTRY, broken.ordered())
                    .write(directory, text);
        } catch (IOException e) {
            events.warning("this report cannot be stored: " + FileErrors.line(e));
        }
    }

    private String text(String why, Path directory) {
        String place = broken.index() == BrokenState.NO_ENTRY
                ? why
                : work() + "\nqueues: " + queues() + "\ncaller: " + caller();
        return "version: " + FtqNode.version() + "\nfailed: " + place + "\nnext step: " + nextStep(directory)
                + "\nmanual: docs/operating/halts.md\n" + StackTraces.of(broken.cause());
    }

    private String nextStep(Path directory) {
        if (!broken.isBug()) {
            return "this node lacks memory, or its installation is damaged; fix that, and start it again"
                    + (broken.index() == BrokenState.NO_ENTRY
                            ? ". The cluster needs no recovery"
                            : ". If all nodes still halt at entry " + broken.index() + ", see the manual");
        } else if (broken.index() == BrokenState.NO_ENTRY) {
            return "this is a bug in FTQueue, and nothing is lost. Start the node again; if it halts again, see the manual";
        }
        return "this is a bug in FTQueue, and nothing is lost. If the other nodes still serve, restart or replace only this node.\n"
                + "  Otherwise start a version without the bug. Or stop all nodes, and begin with this dry run:\n"
                + "  ftq recover " + ShellWord.of(directory) + " DIRECTORIES_OF_THE_OTHER_NODES --before "
                + broken.index() + (broken.timer().isPresent() ? " " + emptyOptions() : "");
    }

    /** Returns the options of {@code ftq recover} that empty the queues. */
    public String emptyOptions() {
        return broken.queues().stream()
                .limit(MOST_QUEUES)
                .map(label -> "--empty-queue=" + ShellWord.of(label))
                .collect(Collectors.joining(" "));
    }

    /** Returns the kind of request or timer. */
    public String work() {
        return broken.request()
                .map(request -> "the request '" + OperationName.of(request) + "'")
                .orElseGet(() -> broken.timer()
                        .map(timer -> "the timer of " + subject(timer))
                        .orElse("a timer"));
    }

    private static String subject(Timer timer) {
        return switch (timer) {
            case UNREADY -> "leases and delays";
            case DELAY -> "delayed jobs";
            case TIME_OF_DAY -> "dated jobs";
            case EXPIRY -> "times to live";
            case KEY -> "push keys";
            case PACE -> "the queue's rate";
            case GROUP_PACE -> "the rates of groups";
            case SQS -> "SQS retention and move tasks";
            case DONE -> "done items";
        };
    }

    /** Returns the quoted labels of the first queues. */
    public String queues() {
        return broken.queues().isEmpty()
                ? "none known"
                : broken.queues().stream()
                        .limit(MOST_QUEUES)
                        .map(label -> "'" + label + "'")
                        .collect(Collectors.joining(", "));
    }

    /** Returns who sent the request. The log has a client's name only under access control. */
    public String caller() {
        Envelope request = broken.request().orElse(null);
        if (request != null && request.kind() == Envelope.Kind.SCHEDULE) {
            return "schedule '" + Step.decode(request.command()).name() + "'";
        } else if (request == null || request.kind().isOfLeader()) {
            return "the cluster itself";
        }
        return request.caller().map(Identity::toString).orElse("an unnamed client")
                + (request.session().equals(SessionId.NONE) ? "" : " in session " + request.session());
    }
}
