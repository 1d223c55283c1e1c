package org.ftqueue.shell.command.worker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Label;
import org.ftqueue.api.RejectedException;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.wire.ConnectedWorker;
import org.ftqueue.wire.WorkerList;

/**
 * The workers at all nodes. Each node knows only its own connections.
 *
 * @param rows in the order of the workers' names
 * @param gaps a sentence for each node whose workers are missing
 */
record ClusterWorkers(List<Row> rows, List<String> gaps) {
    record Row(String node, ConnectedWorker worker) {}

    /**
     * Asks all nodes at once, and blocks until they have answered. It needs no leader.
     *
     * @param queue empty for all queues
     * @throws Failure if no node gives its list
     */
    static ClusterWorkers ask(Invocation shell, Optional<Label> queue) throws InterruptedException {
        ClusterView view = shell.view();
        Map<String, String> missing = new LinkedHashMap<>();
        Map<String, CompletableFuture<WorkerList>> asked = new LinkedHashMap<>();
        for (ClusterView.Member member : view.members()) {
            if (member.status().isEmpty()) {
                missing.put(member.name(), "it does not answer");
            } else {
                asked.put(member.name(), NodeProbe.workers(member.address(), queue, shell.deadline()));
            }
        }
        List<Row> rows = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        Optional<Failure> rejection = Optional.empty();
        for (Map.Entry<String, CompletableFuture<WorkerList>> answer : asked.entrySet()) {
            String node = answer.getKey();
            try {
                WorkerList list = answer.getValue().get();
                list.workers().forEach(worker -> rows.add(new Row(node, worker)));
                if (!list.complete()) {
                    gaps.add(node + " has more workers than it can list");
                }
            } catch (ExecutionException e) {
                Failure failure = Failures.of(e);
                missing.put(node, String.valueOf(failure.getMessage()));
                rejection = e.getCause() instanceof RejectedException ? Optional.of(failure) : rejection;
            }
        }
        missing.forEach((node, why) -> gaps.add("the workers at " + node + " are unknown: " + why));
        if (missing.size() == view.members().size()) {
            ExitCode code = asked.isEmpty() && !view.answering().isEmpty() ? ExitCode.REJECTED : ExitCode.UNAVAILABLE;
            throw rejection.orElseGet(() -> new Failure(code, String.join("; ", gaps)));
        }
        rows.sort(Comparator.comparing(row -> row.worker().name()));
        return new ClusterWorkers(rows, gaps);
    }
}
