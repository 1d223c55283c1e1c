package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.report.LargestQueues;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueSpace;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Reports the fullest heap and the fullest disk, with the queues that hold most.
 *
 * @param nodes returns the figures by node name; none unless the caller is an admin
 */
record SpaceCheck(Supplier<Map<String, NodeSpace>> nodes) implements Check {
    /** Precedes the labels in a finding. */
    static final String LARGEST = "; the largest queues: ";

    private static final int MOST_NAMED = 3;

    /** Returns the check for a cluster. It leaves out nodes that do not answer, which other checks report. */
    static SpaceCheck of(Supplier<ClusterView> look, Duration timeout) {
        return new SpaceCheck(() -> look.get().ask(node -> NodeProbe.space(node, timeout)));
    }

    @Override
    public String name() {
        return "space";
    }

    @Override
    public List<Finding> examine() {
        Map<String, NodeSpace> answers = nodes.get();
        return answers.isEmpty()
                ? List.of()
                : List.of(
                        fullest(answers, "heap", NodeSpace::heap, LargestQueues::byHeap, QueueSpace::heapBytes),
                        fullest(answers, "disk", NodeSpace::disk, LargestQueues::byDisk, QueueSpace::diskBytes));
    }

    private Finding fullest(
            Map<String, NodeSpace> answers,
            String resource,
            Function<NodeSpace, NodeSpace.Use> useOf,
            Function<LargestQueues, List<QueueSpace>> largest,
            ToLongFunction<QueueSpace> bytes) {
        Map.Entry<String, NodeSpace> node = answers.entrySet().stream()
                .min(Map.Entry.comparingByValue(Comparator.comparing(
                        useOf, Comparator.comparingLong(use -> use.limitBytes() - use.usedBytes()))))
                .orElseThrow();
        NodeSpace.Use use = useOf.apply(node.getValue());
        String queues = largest.apply(node.getValue().largest()).stream()
                .filter(queue -> bytes.applyAsLong(queue) >> 20 > 0)
                .limit(MOST_NAMED)
                .map(queue -> "'" + queue.label() + "' " + (bytes.applyAsLong(queue) >> 20) + " MiB")
                .collect(Collectors.joining(", "));
        String about = resource + " of " + node.getKey();
        String found = (use.usedBytes() >> 20) + " of " + (use.limitBytes() >> 20) + " MiB are used"
                + (queues.isEmpty() ? "" : LARGEST + queues);
        String remedy =
                "consume or purge the largest queues, remove their unused batches and schedules, or enlarge the "
                        + resource + "; at the limit, large queues accept no pushes";
        return use.isNearlyFull()
                ? warning(about, (use.isFull() ? "full: " : "nearly full: ") + found, remedy)
                : ok(about, found);
    }
}
