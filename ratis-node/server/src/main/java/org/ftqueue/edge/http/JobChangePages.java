package org.ftqueue.edge.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;

/** Answers the console's requests that change jobs, each only if it is still as the page showed it. */
final class JobChangePages {
    private JobChangePages() {}

    /** Applies a command to the jobs that the body of the request names. Answers the state of each, or null if it was left alone. */
    static void change(ConsoleCall call, BiFunction<QueueRef, List<ItemId>, QueueCommand> command) {
        Seen.Jobs seen = SeenText.jobs(Item.text(body(call.request())));
        call.submit(
                new IfUnchanged(seen, command.apply(call.queue("queue"), seen.ids())),
                outcome -> call.end(outcome, reply -> Page.json(ItemJson.of(ItemCodec.decodeStates(reply)))));
    }

    /** Retries one dead letter with the body of the request. */
    static void repair(ConsoleCall call) {
        HttpRequest request = call.request();
        Repair.Action action =
                request.number("fromStart", 0, 1).orElse(0) == 1 ? Repair.Action.RETRY_FROM_START : Repair.Action.RETRY;
        Repair.Target job =
                new Repair.Target(SeenText.job(request.parameter("seen")).times(), body(request));
        call.submit(
                new Repair(call.queue("queue"), action, List.of(job)),
                outcome -> call.end(
                        outcome,
                        reply -> Page.json(JsonText.object(json -> json.writeNumberField(
                                "changed",
                                Collections.frequency(ItemOps.REPAIR.decodeReply(reply), Repair.Verdict.CHANGED))))));
    }

    private static byte[] body(HttpRequest request) {
        try {
            return request.body().open().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
