package org.ftqueue.shell.command.labs.sequencer;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.shell.command.doctor.Check;
import org.ftqueue.shell.command.doctor.Finding;
import org.ftqueue.shell.health.NodeHealth;

/**
 * Checks that the current sequencer group can order requests, which needs every member. A group of which no member
 * answers has probably been stopped, and is only a warning.
 *
 * @param look asks the members; may block
 */
record GroupCheck(Supplier<GroupView> look) implements Check {
    private static final String SEE = "'ftq sequencer status' shows the members";

    @Override
    public String name() {
        return "group";
    }

    @Override
    public String subject() {
        return "the sequencer group";
    }

    @Override
    public List<Finding> examine() {
        GroupView view = look.get();
        String count = view.countOfAnswering();
        return List.of(
                switch (view.availability()) {
                    case UNREACHABLE -> warning(count, "start the group, or choose another cluster with 'ftq use'");
                    case JOINING -> warning("it waits for members; " + count, "start the others; " + SEE);
                    case HALTED -> failed("a member has halted", "read its log, then restart the whole group");
                    case STALLED ->
                        failed(
                                "it is blocked; not answering: " + String.join(", ", view.notAnswering()),
                                "resume a paused member; if a member has died, restart the whole group");
                    case RUNNING ->
                        hearEachOther(view)
                                ? ok(count)
                                : failed(count + ", but they do not all hear each other", "check the network; " + SEE);
                });
    }

    private static boolean hearEachOther(GroupView view) {
        long limitMillis = NodeHealth.SHORTEST_SILENCE_LIMIT.toMillis();
        return view.answering().stream()
                .flatMap(report -> report.silent().stream())
                .allMatch(silent -> silent.millis() <= limitMillis);
    }
}
