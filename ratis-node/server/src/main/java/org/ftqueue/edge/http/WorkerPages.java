package org.ftqueue.edge.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.view.View;
import org.ftqueue.view.ViewJson;
import org.ftqueue.view.WorkerView;
import org.ftqueue.wire.ConnectedWorker;
import org.ftqueue.wire.WorkerList;

/** The workers that are connected to any member, for the console. */
final class WorkerPages {
    private static final View<ConnectedWorker> WORKER = WorkerView.create();

    private WorkerPages() {}

    /** The other members answer this node, which may see everything. So the caller's rights are applied here. */
    static void list(ConsoleCall call) {
        NodeDirectory node = call.node();
        Predicate<Label> readable;
        try {
            readable = node.local().forCaller(call.caller()).readableQueues();
        } catch (RejectedException refusal) {
            call.end(Page.plain(
                    refusal.reason().passing() ? Page.UNAVAILABLE : Page.FORBIDDEN,
                    String.valueOf(refusal.getMessage())));
            return;
        }
        Map<NodeId, CompletableFuture<Optional<WorkerList>>> answers = new TreeMap<>();
        for (Member member : node.membership().members()) {
            if (!member.id().equals(node.self())) {
                answers.put(member.id(), node.workersAt(member).handle((list, failure) -> Optional.ofNullable(list)));
            }
        }
        answers.put(
                node.self(),
                CompletableFuture.completedFuture(Optional.of(node.workers().list(node.local()))));
        var unused = CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenRunAsync(() -> call.end(Page.json(json(answers, readable))), call.thread());
    }

    private static String json(
            Map<NodeId, CompletableFuture<Optional<WorkerList>>> answers, Predicate<Label> readable) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("nodes");
            for (Map.Entry<NodeId, CompletableFuture<Optional<WorkerList>>> answer : answers.entrySet()) {
                Optional<WorkerList> list = answer.getValue().join();
                WorkerList shown = list.map(all -> all.only(readable)).orElseGet(() -> new WorkerList(List.of(), true));
                json.writeStartObject();
                json.writeStringField("id", answer.getKey().value());
                json.writeBooleanField("answered", list.isPresent());
                json.writeBooleanField("complete", shown.complete());
                json.writeArrayFieldStart("workers");
                for (ConnectedWorker worker : shown.workers()) {
                    ViewJson.value(json, WORKER.of(worker));
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }
}
