package org.ftqueue.view;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.QueuedItem.Failure;
import org.ftqueue.api.QueuedItem.Holder;

/** A job in {@code ftq queue items} and {@code status}, in the console, and in the JSON API. */
public final class JobView {
    private JobView() {}

    /** Returns the fields of a job. They are the same in every state. */
    public static View<QueuedItem> create() {
        return new View<QueuedItem>()
                .field("id", QueuedItem::id)
                .field("item", QueuedItem::body)
                .field("state", QueuedItem::stateWord)
                .field("queue", QueuedItem::queue)
                .field("deliveries", QueuedItem::deliveries)
                .field("bytes", QueuedItem::length)
                .field("attributes", job -> job.attributes().values())
                .field("pushedAt", QueuedItem::pushedAt)
                .field("dueAt", QueuedItem::dueAt)
                .field("expiresAt", QueuedItem::expiresAt)
                .field("group", QueuedItem::group)
                .object("holder", QueuedItem::holder, holder())
                .object("failure", QueuedItem::failure, failure())
                .field("batch", QueuedItem::batch)
                .field("doneAt", QueuedItem::doneAt)
                .field("result", QueuedItem::result)
                .field("idempotencyKey", QueuedItem::idempotencyKey)
                .field("checkpoints", JobView::checkpoints)
                .field("progress", JobView::progress);
    }

    /** Returns the value of the field {@code checkpoints}. */
    public static Map<String, View.Json> checkpoints(QueuedItem job) {
        Map<String, View.Json> values = new LinkedHashMap<>();
        job.checkpoints().forEach((name, value) -> values.put(name, new View.Json(value)));
        return values;
    }

    /** Returns the value of the field {@code progress}. */
    public static Optional<Map<String, Object>> progress(QueuedItem job) {
        return job.progress()
                .map(progress -> new View<Progress>()
                        .field("done", Progress::done)
                        .field("total", Progress::total)
                        .field("text", Progress::text)
                        .of(progress));
    }

    private static View<Holder> holder() {
        return new View<Holder>()
                .field("identity", holder -> View.unlessEmpty(holder.identity()))
                .field("worker", holder -> View.unlessEmpty(holder.worker()))
                .field("since", Holder::since);
    }

    private static View<Failure> failure() {
        return new View<Failure>()
                .field("reason", Failure::reason)
                .field("at", Failure::at)
                .field(
                        "identity",
                        failure -> failure.worker().map(Holder::identity).flatMap(View::unlessEmpty))
                .field("worker", failure -> failure.worker().map(Holder::worker).flatMap(View::unlessEmpty))
                .field("queue", Failure::queue)
                .field("deliveries", Failure::deliveries);
    }
}
