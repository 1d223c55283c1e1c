package org.ftqueue.edge.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.wire.TaskName;

/** The paths that need a token or an access key. Each is one query or one command, so a refused request changes nothing. */
final class ItemPages {
    /** Most bytes that are shown of one item. */
    static final int MOST_BYTES = 65_536;

    /** Most items of one page. */
    static final int MOST_ITEMS = 200;

    /** Bytes of each body in a list. */
    static final int PREVIEW_BYTES = 256;

    private static final int QUEUES_PER_PAGE = 500;

    /** A path takes one method: GET if it only reads. */
    private record Route(String method, Consumer<ConsoleCall> handler) {}

    private static final Map<String, Route> ROUTES = Map.ofEntries(
            get("/caller", ItemPages::caller),
            get("/queue", ItemPages::queue),
            get("/queues", ItemPages::queues),
            get("/items", call -> items(call, Optional.empty())),
            // A path of its own, since a node of 0.9.0 behind the same proxy would ignore the parameter.
            get("/group-items", call -> items(call, Optional.of(GroupPages.group(call)))),
            post("/pause-group", GroupPages::pause),
            post("/resume-group", GroupPages::resume),
            post("/purge-group", GroupPages::purge),
            post("/move-group", GroupPages::move),
            get("/schedules", ItemPages::schedules),
            post("/pause-schedule", call -> change(call, new QueueCommand.PauseSchedule(scheduleName(call)))),
            post("/resume-schedule", call -> change(call, new QueueCommand.ResumeSchedule(scheduleName(call)))),
            get("/workers", WorkerPages::list),
            get("/item-status", ItemPages::status),
            get("/batches", BatchPages::list),
            get("/groups", GroupPages::list),
            get("/batch", BatchPages::show),
            post("/close-batch", BatchPages::close),
            post("/close-batch-always", BatchPages::closeAlways),
            post("/remove-batch", BatchPages::remove),
            post("/keep-done", ItemPages::keepDone),
            post("/delete-items", call -> JobChangePages.change(call, QueueCommand.DeleteItems::new)),
            post("/retry-items", call -> JobChangePages.change(call, QueueCommand.RetryItems::new)),
            post("/retry-from-start", call -> JobChangePages.change(call, JobCommand.RetryFromStart::new)),
            post("/cancel-items", call -> JobChangePages.change(call, JobCommand.Cancel::new)),
            post("/repair-item", JobChangePages::repair),
            get("/failures", FailurePages::causes),
            get("/failed-items", FailurePages::jobs),
            get("/failed-ids", FailurePages::ids),
            post("/pause", call -> change(call, new QueueCommand.Pause(call.queue("queue")))),
            post("/resume", call -> change(call, new QueueCommand.Resume(call.queue("queue")))));

    private ItemPages() {}

    private static Map.Entry<String, Route> get(String path, Consumer<ConsoleCall> handler) {
        return Map.entry(path, new Route("GET", handler));
    }

    private static Map.Entry<String, Route> post(String path, Consumer<ConsoleCall> handler) {
        return Map.entry(path, new Route("POST", handler));
    }

    static Set<String> paths() {
        return ROUTES.keySet();
    }

    /** Returns the only method of one of the {@link #paths}. */
    static String methodOf(String path) {
        return route(path).method();
    }

    /**
     * Begins a call, on its thread.
     *
     * @throws IllegalArgumentException if a parameter is missing or wrong; nothing was sent then
     */
    static void answer(ConsoleCall call) {
        route(call.request().path()).handler().accept(call);
    }

    private static Route route(String path) {
        return Objects.requireNonNull(ROUTES.get(path));
    }

    /** Answers the name of the caller's key; an empty one for the token. */
    private static void caller(ConsoleCall call) {
        call.end(Page.json(JsonText.object(
                json -> json.writeStringField("name", call.caller().name()))));
    }

    // ---- queues, also those beyond the hundred of /console.json

    private static void queue(ConsoleCall call) {
        read(call, ManagementOps.DESCRIBE, new Query.Describe(call.queue("queue")), QueueJson::of);
    }

    private static void queues(ConsoleCall call) {
        String match = call.request().optional("match").orElse("");
        if (match.getBytes(StandardCharsets.UTF_8).length > Label.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a filter has at most " + Label.MAX_BYTES + " bytes of UTF-8, as a label");
        }
        String quoted = match.replaceAll("[*?\\\\]", "\\\\$0");
        int afterId = call.request().number("from", 0, Integer.MAX_VALUE).orElse(0);
        Query.ListQueues list = new Query.ListQueues("*" + quoted + "*", afterId, QUEUES_PER_PAGE);
        read(call, ManagementOps.DESCRIBE_ALL, new Query.DescribeAll(list), QueueJson::of);
    }

    private static void keepDone(ConsoleCall call) {
        String time = call.request().parameter("time");
        long millis = time.equals("none") || time.equals("0")
                ? 0
                : Durations.withUnit(time)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "'" + time + "' is no time with a unit; give one such as 24h, or none"))
                        .toMillis();
        change(call, ofSeenQueue(call, QueueCommand.Configure.keepDone(call.queue("queue"), millis)));
    }

    /** Limits a command to the queue that the page has shown, and to the items that it had then. */
    static QueueCommand ofSeenQueue(ConsoleCall call, QueueCommand command) {
        return new JobCommand.IfUnchanged(SeenText.queue(call.request().parameter("seen")), command);
    }

    static void change(ConsoleCall call, QueueCommand command) {
        call.submit(command, outcome -> call.end(outcome, reply -> Page.json("{}")));
    }

    private static void schedules(ConsoleCall call) {
        Query.ListSchedules list =
                new Query.ListSchedules(call.request().optional("from").orElse(""));
        read(call, ScheduleOps.LIST_SCHEDULES, list, page -> ItemJson.of(page, PREVIEW_BYTES));
    }

    private static String scheduleName(ConsoleCall call) {
        return call.request().parameter("name");
    }

    // ---- items

    /** Lists items with the beginning of each body, or shows the one with a given id. */
    private static void items(ConsoleCall call, Optional<Label> group) {
        HttpRequest request = call.request();
        Optional<ItemId> id = request.optional("id").map(ItemId::parse);
        ItemFilter filter =
                new ItemFilter(Optional.empty(), request.optional("match").orElse(""), id, false, group);
        Query.Items items = new Query.Items(
                call.queue("queue"),
                request.optional("state")
                        .map(word -> word.equals("retrying") ? filter.retrying() : filter.in(state(word)))
                        .orElse(filter),
                request.optional("from").map(ItemPage.Cursor::parse),
                request.number("count", 1, MOST_ITEMS).orElse(1),
                id.isPresent() ? MOST_BYTES : TaskName.SEARCHED_BYTES);
        int shownBytes = id.isPresent() ? MOST_BYTES : PREVIEW_BYTES;
        read(call, ItemOps.ITEMS, items, page -> ItemJson.of(page, shownBytes, id.isPresent()));
    }

    /** Shows one item in any state, as a list. A rejection says whether the id was ever given. The editor asks for all {@code bytes}. */
    private static void status(ConsoleCall call) {
        int bytes = call.request().number("bytes", 0, Item.MAX_BYTES).orElse(MOST_BYTES);
        Query.Status status = new Query.Status(
                call.queue("queue"), ItemId.parse(call.request().parameter("id")));
        read(
                call,
                JobOps.STATUS,
                status,
                item -> ItemJson.of(new ItemPage(List.of(item), Optional.empty()), bytes, true));
    }

    private static ItemState state(String word) {
        return Arrays.stream(ItemState.values())
                .filter(state -> state != ItemState.UNKNOWN && state.word().equals(word))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("a state is ready, leased, delayed, retrying, dead or done"));
    }

    static <Q extends Query, R> void read(ConsoleCall call, Op<Q, R> op, Q query, Function<R, String> json) {
        call.read(query, outcome -> call.end(outcome, reply -> Page.json(json.apply(op.decodeReply(reply)))));
    }
}
