package org.ftqueue.shell.command.access;

import java.util.List;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;

/** Tells the admin who has enabled access control which schedules go on without anybody's rights. */
final class SchedulesWithoutCreator {
    private static final int MOST_NAMED = 5;

    private SchedulesWithoutCreator() {}

    /** Prints nothing if there are none. Blocks. Does not fail, since access control is on by now. */
    static void report(Invocation shell) {
        List<String> names;
        try {
            names = new Operations(shell)
                    .readWaiting(FtqClient::schedules).stream()
                            .filter(schedule -> schedule.creator().isEmpty())
                            .map(schedule -> schedule.definition().name())
                            .toList();
        } catch (Failure failure) {
            shell.output().remark("cannot list the schedules that have no creator: " + failure.getMessage());
            return;
        }
        if (!names.isEmpty()) {
            int named = Math.min(names.size(), MOST_NAMED);
            shell.output()
                    .remark("these schedules have no creator, and keep pushing until they are removed: "
                            + ShellWord.line(names.subList(0, named))
                            + (names.size() > named ? " and " + (names.size() - named) + " more" : ""));
        }
    }
}
