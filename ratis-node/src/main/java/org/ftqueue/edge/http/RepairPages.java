package org.ftqueue.edge.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.SeenJob;
import org.ftqueue.observe.failure.FailureSource;
import org.ftqueue.wire.queue.ItemOps;

/** Answers the console's requests that change failed jobs only if they are still as the page showed them. */
final class RepairPages {
    private RepairPages() {}

    /** Retries one dead letter with the body of the request. */
    static void repair(ConsoleCall call) {
        HttpRequest request = call.request();
        Repair.Action action =
                request.number("fromStart", 0, 1).orElse(0) == 1 ? Repair.Action.RETRY_FROM_START : Repair.Action.RETRY;
        submit(call, action, List.of(new Repair.Target(SeenJob.parse(request.parameter("seen")), body(request))));
    }

    /** Deletes the jobs that the body of the request names, with commas between them. */
    static void delete(ConsoleCall call) {
        submit(
                call,
                FailureSource.parse(call.request().parameter("source")).deletion(),
                Stream.of(Item.text(body(call.request())).split(",", -1))
                        .map(SeenJob::parse)
                        .map(Repair.Target::new)
                        .toList());
    }

    private static byte[] body(HttpRequest request) {
        try {
            return request.body().open().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void submit(ConsoleCall call, Repair.Action action, List<Repair.Target> jobs) {
        call.submit(
                new Repair(call.queue("queue"), action, jobs),
                outcome -> call.end(
                        outcome,
                        reply -> Page.json(JsonText.object(json -> json.writeNumberField(
                                "changed",
                                Collections.frequency(ItemOps.REPAIR.decodeReply(reply), Repair.Verdict.CHANGED))))));
    }
}
