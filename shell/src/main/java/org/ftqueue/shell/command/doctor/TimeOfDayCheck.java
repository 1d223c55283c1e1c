package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.report.NodeClocks;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Reports the nodes whose clocks differ from the cluster's time of day.
 *
 * @param measured returns what one node has measured; empty if no node answers
 */
record TimeOfDayCheck(Supplier<Optional<NodeClocks>> measured) implements Check {

    /** Returns the check for a cluster. It asks the leader if it can, whose time is the one that counts. */
    static TimeOfDayCheck of(Supplier<ClusterView> look, Duration timeout) {
        return new TimeOfDayCheck(() -> {
            ClusterView view = look.get();
            return view.leaderOrFurthest()
                    .map(node -> NodeProbe.clocks(view.addressOf(node), timeout).join());
        });
    }

    @Override
    public String name() {
        return "time";
    }

    @Override
    public List<Finding> examine() {
        try {
            return measured.get().map(clocks -> judge(clocks.offsetMillis())).orElse(List.of());
        } catch (CompletionException silent) {
            return List.of(warning("not known: the node did not answer", "try again with a longer --deadline"));
        }
    }

    private List<Finding> judge(Map<NodeId, Long> offsets) {
        List<Finding> wrong = offsets.entrySet().stream()
                .filter(clock -> NodeClocks.isWrong(clock.getValue()))
                .map(
                        clock -> failed(
                                clock.getKey().value(),
                                "its clock is " + NodeClocks.describe(clock.getValue()),
                                "synchronize the clock of that machine; if a majority is wrong, dated items and schedules follow it"))
                .toList();
        if (!wrong.isEmpty()) {
            return wrong;
        }
        String nodes = Words.list(offsets.keySet());
        return List.of(ok(
                offsets.size() > 1 ? "the clocks of " + nodes + " agree" : "only the clock of " + nodes + " is known"));
    }
}
