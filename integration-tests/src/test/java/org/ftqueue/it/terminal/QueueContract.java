package org.ftqueue.it.terminal;

import static org.ftqueue.it.terminal.OutputContract.NUMBER;
import static org.ftqueue.it.terminal.OutputContract.Row.answering;

import java.util.stream.Stream;
import org.ftqueue.it.terminal.OutputContract.Row;

/** The rows of {@link OutputContract} for queues. */
final class QueueContract {
    private static final String MANY = "q-many";
    private static final String OUTCOMES = " keepDoneMillis acknowledged failed deadLettered dropped done doneEvicted"
            + " fair groupMaxLeased groupRate groupMaxItems cancelled";

    private QueueContract() {}

    static Stream<Row> rows() {
        return Stream.of(classic(), queues(), work(), items(), schedules(), batches(), groups())
                .flatMap(rows -> rows);
    }

    private static Stream<Row> classic() {
        return Stream.of(
                answering("qCreate", "7", NUMBER, "id position requestId"),
                answering("qId", "7", NUMBER, "id position").after("qCreate 7"),
                answering("qPush", "{id:7} -42", "", "size position requestId").after("qCreate 7"),
                answering("qPop", "{id:8}", "42\n", "item position requestId").after("qCreate 8", "qPush {id:8} 42"),
                answering("qTop", "{id:9}", "-1\n", "item position").after("qCreate 9", "qPush {id:9} -1"),
                answering("qSize", "{id:10}", "0\n", "size position").after("qCreate 10"),
                answering("qDestroy", "{id:11}", "1\n", "destroyedItems position requestId")
                        .after("qCreate 11", "qPush {id:11} 1"));
    }

    private static Stream<Row> queues() {
        return Stream.of(
                answering("queue create", "jobs", NUMBER, "id label position requestId"),
                answering("queue id", "jobs", NUMBER, "id label position").after("queue create jobs"),
                answering(
                                "queue list",
                                "listed-*",
                                "[0-9]+\tlisted-1\t0\n[0-9]+\tlisted-2\t0\n",
                                "position queues[] id label size bytes leased delayed dead oldestReadyMillis waiting"
                                        + " pushesPerSecond popsPerSecond paused dropExpired maxItems maxBytes rate maxLeased"
                                        + OUTCOMES + " maxDeliveries deadLetters skipDead heldGroups")
                        .after("queue create listed-1", "queue create listed-2"),
                answering("queue push", "jobs one two", "", "pushed size ids position requestId")
                        .after("queue create jobs"),
                answering("queue pop", MANY + " --count 2", "one\ntwo\n", "items position requestId")
                        .after("queue create " + MANY, "queue push " + MANY + " one two"),
                answering("queue top", "headed", "head\n", "item position")
                        .after("queue create headed", "queue push headed head"),
                answering("queue size", "sized", "0\n", "size position").after("queue create sized"),
                answering("queue wait", "awaited", "", "queues[] label acknowledged dead")
                        .after("queue create awaited"),
                answering("queue move", "moved-1 moved-2", "2\n", "moved position requestId")
                        .after("queue create moved-1", "queue create moved-2", "queue push moved-1 one two"),
                answering("queue import", "jobs {dir}/one.jsonl", "1\n", "records imported storedBefore duplicates")
                        .after("queue create jobs"),
                answering("queue purge", "purged --yes", "2\n", "purged position requestId")
                        .after("queue create purged", "queue push purged one two"),
                answering("queue destroy", "gone --force", "1\n", "destroyedItems position requestId")
                        .after("queue create gone", "queue push gone one"),
                answering(
                        "queue limits",
                        "",
                        "[0-9]+\t[0-9]+\t[0-9]+\n",
                        "maxQueues maxItemsPerQueue maxBytesPerQueue position"));
    }

    private static Stream<Row> work() {
        return Stream.of(
                answering(
                                "queue take",
                                "taken --lease 1h",
                                "[0-9]+-[0-9]+-1\t1\tone\n",
                                "position requestId items[] lease delivery item id")
                        .after("queue create taken", "queue push taken one"),
                settling("queue ack", 21),
                settling("queue release", 22),
                settling("queue extend", 23),
                settling("queue reject", 24),
                onLease("queue checkpoint", 25, " row 7", "name pushed"),
                onLease("queue progress", 26, " 7 9", "stored"),
                answering(
                                "queue show",
                                "shown",
                                "[0-9]+\tshown\t0\t0\t0\t0\t0\n",
                                "id label size leased delayed dead oldestReadyMillis bytes pushed popped maxDeliveries"
                                        + " deadLetters waiting pushesPerSecond popsPerSecond position paused dropExpired maxItems maxBytes rate maxLeased"
                                        + OUTCOMES
                                        + " groups waitP95Millis runP95Millis drainMillis skipDead heldGroups")
                        .after("queue create shown"),
                answering("queue set", "options --max-deliveries 5", "", "maxDeliveries deadLetters position requestId")
                        .after("queue create options"));
    }

    private static Stream<Row> items() {
        return Stream.of(
                // An item with a holder, a failure and an attribute has every column.
                answering(
                                "queue items",
                                "31 --state leased",
                                "[0-9]+-0\tleased\t31\t2\tw2\tslow\tone\n",
                                "more position items[] id item state queue deliveries bytes attributes.a pushedAt dueAt"
                                        + " expiresAt group holder.identity holder.worker holder.since failure.reason failure.at"
                                        + " failure.identity failure.worker failure.queue")
                        .after(
                                "queue create 31",
                                "queue push 31 one --attr a=1",
                                "queue take 31",
                                "queue release 31 {id:31}-0-1 --reason slow",
                                "queue take 31 --lease 1h --name w2")
                        .undoneBy("queue destroy 31 --force"),
                answering(
                                "queue status",
                                "34 {id:34}-0",
                                "[0-9]+-0\tleased\t-\n",
                                "id idempotencyKey state result doneAt batch item queue deliveries holder.worker failure.reason")
                        .after(
                                "queue create 34",
                                "queue push 34 one",
                                "queue take 34",
                                "queue release 34 {id:34}-0-1 --reason slow",
                                "queue take 34 --lease 1h")
                        .undoneBy("queue destroy 34 --force"),
                changing("queue delete", 32, "deleted"),
                changing("queue retry", 33, "retried"),
                changing("queue cancel", 35, "cancelled"),
                answering("queue pause", "halted", "", "paused changed position requestId")
                        .after("queue create halted"),
                answering("queue resume", "halted", "", "paused changed position requestId")
                        .after("queue create halted"),
                answering("queue skip-lost", "halted --yes", "0\n", "deleted position requestId")
                        .after("queue create halted"),
                answering(
                                "queue failures",
                                "39",
                                "[0-9a-f]{12}\t1\t39\t-\tslow\n",
                                "ungrouped orphaned failures[] causeId count queue task cause dead retrying firstAt lastAt exampleId")
                        .after(
                                "queue create 39",
                                "queue push 39 one",
                                "queue take 39",
                                "queue release 39 {id:39}-0-1 --reason slow --delay 1h")
                        .undoneBy("queue destroy 39 --force"),
                answering("queue forget-key", "keyed k", "", "forgotten position requestId")
                        .after("queue create keyed", "queue push keyed one --key k --for 1h"));
    }

    private static Stream<Row> schedules() {
        String yearly = "yearly --every 366d scheduled x";
        return Stream.of(
                answering("schedule add", yearly, "", "name changed position requestId")
                        .after("queue create scheduled")
                        .undoneBy("schedule remove yearly"),
                answering(
                                "schedule list",
                                "",
                                "yearly\tevery 366d\tscheduled\t[-0-9]+T00:00:00Z\t-\t-\n",
                                "position schedules[] name when queue next last result cron zone everyMillis item creator"
                                        + " pushes failures lastItemId lastFailure nextTimes unique ttlMillis group attributes paused")
                        .after("queue create scheduled", "schedule add " + yearly)
                        .undoneBy("schedule remove yearly"),
                answering("schedule pause", "yearly", "", "name paused changed position requestId")
                        .after("queue create scheduled", "schedule add " + yearly)
                        .undoneBy("schedule remove yearly"),
                answering("schedule resume", "yearly", "", "name paused changed position requestId")
                        .after("queue create scheduled", "schedule add " + yearly)
                        .undoneBy("schedule remove yearly"),
                answering("schedule run", "yearly", "[0-9]+-[0-9]+\n", "name queue id pushed position requestId")
                        .after("queue create scheduled", "schedule add " + yearly)
                        .undoneBy("schedule remove yearly"),
                answering("schedule remove", "yearly", "", "name position requestId")
                        .after("queue create scheduled", "schedule add " + yearly));
    }

    private static Stream<Row> batches() {
        String[] opened = {"queue create followed", "batch open all --then followed x"};
        String remove = "batch remove all";
        String plain = "all\topen\t0\t0\t0\n";
        String fields = "name state pending done failed queue parent leftMillis timedOut followUp failure always";
        return Stream.of(
                answering("batch open", "all --then followed x", "", "name changed position requestId")
                        .after(opened[0])
                        .undoneBy(remove),
                answering("batch close", "all", "", "name changed position requestId")
                        .after(opened)
                        .undoneBy(remove),
                answering("batch show", "all", plain, fields).after(opened).undoneBy(remove),
                answering("batch list", "", plain, "position batches[] " + fields)
                        .after(opened)
                        .undoneBy(remove),
                answering("batch remove", "all", "", "name position requestId").after(opened));
    }

    private static Stream<Row> groups() {
        String[] set = {"queue create tenants", "queue set tenants --fair on", "group set tenants ann --priority 2"};
        String destroy = "queue destroy tenants --force";
        return Stream.of(
                answering("group set", "tenants ann --rate 5/s", "", "group position requestId")
                        .after(set)
                        .undoneBy(destroy),
                answering("group pause", "tenants ann", "", "group paused changed position requestId")
                        .after(
                                "queue create tenants",
                                "queue set tenants --fair on",
                                "queue push tenants a --group ann")
                        .undoneBy(destroy),
                answering("group resume", "tenants ann", "", "group paused changed position requestId")
                        .after("queue create tenants", "queue set tenants --fair on", "group pause tenants ann")
                        .undoneBy(destroy),
                answering("group unset", "tenants ann", "", "group changed position requestId")
                        .after(set)
                        .undoneBy(destroy),
                answering(
                                "group list",
                                "tenants",
                                "ann\t0\t0\t2\t-\n",
                                "position more groups[] group ready leased delayed priority maxLeased rate heldBy overridden")
                        .after(set)
                        .undoneBy(destroy));
    }

    /** Of the first item of a new queue, which is delayed. */
    private static Row changing(String command, int label, String count) {
        return answering(command, label + " {id:" + label + "}-0", "1\n", count + " position requestId items[] id was")
                .after("queue create " + label, "queue push " + label + " one --delay 1h")
                .undoneBy("queue destroy " + label + " --force");
    }

    private static Row settling(String command, int label) {
        return onLease(command, label, "", "settled");
    }

    /** The lease of the first item of a new queue, which is the same each time but for the id. */
    private static Row onLease(String command, int label, String more, String fields) {
        return answering(command, label + " {id:" + label + "}-0-1" + more, "", fields + " position requestId")
                .after("queue create " + label, "queue push " + label + " one", "queue take " + label + " --lease 1h")
                .undoneBy("queue destroy " + label + " --force");
    }
}
