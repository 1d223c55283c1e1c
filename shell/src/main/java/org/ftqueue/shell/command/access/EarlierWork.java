package org.ftqueue.shell.command.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueCommand.Query.ListBatches;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.text.ShellWord;
import org.ftqueue.wire.queue.JobOps;

/** Tells the admin who has enabled access control what becomes of the schedules and batches that have no creator. Methods block. */
record EarlierWork(Invocation shell) {
    private static final int MOST_NAMED = 5;

    /** Prints nothing if there are none. Does not fail, since access control is on by now. */
    void report() {
        try {
            report(ClusterView.of(shell.cluster(), shell.deadline().dividedBy(4))
                    .leaderOrFurthest()
                    .orElseThrow(() -> Failures.of(new UnavailableException("no node told its level")))
                    .levels()
                    .cluster());
        } catch (Failure failure) {
            shell.output()
                    .remark("cannot list the earlier schedules and batches, which stop below level 6: "
                            + failure.getMessage());
        }
    }

    private void report(Level level) {
        if (level.isAtLeast(Level.SIXTH)) {
            remark("these schedules have no creator, and keep pushing until they are removed", schedules());
        } else if (level.isAtLeast(Level.THIRD)) {
            String until = " until you run 'ftq cluster upgrade' with FTQueue 0.6.0, or ";
            remark("warning: these schedules have no creator, and fail" + until + "add them again", schedules());
            if (level.isAtLeast(Level.FOURTH)) {
                remark(
                        "warning: batches from before access control push no follow-up" + until
                                + "'ftq batch close'; unfinished are",
                        batches());
            }
        }
    }

    private void remark(String what, List<String> names) {
        if (!names.isEmpty()) {
            int named = Math.min(names.size(), MOST_NAMED);
            shell.output()
                    .remark(what + ": " + ShellWord.line(names.subList(0, named))
                            + (names.size() > named ? " and " + (names.size() - named) + " more" : ""));
        }
    }

    private List<String> schedules() {
        return new Operations(shell)
                .readWaiting(FtqClient::schedules).stream()
                        .filter(schedule -> schedule.creator().isEmpty())
                        .map(schedule -> schedule.definition().name())
                        .toList();
    }

    private List<String> batches() {
        List<String> names = new ArrayList<>();
        Optional<ListBatches> next = Optional.of(new ListBatches(Optional.empty()));
        while (next.isPresent()) {
            BatchInfo.Page page = JobOps.LIST_BATCHES.decodeReply(
                    new Operations(shell).read(next.get(), false).applied().reply());
            page.batches().stream()
                    .filter(batch -> batch.state() != BatchInfo.State.FINISHED)
                    .forEach(batch -> names.add(batch.name().toString()));
            next = page.next();
        }
        return names;
    }
}
