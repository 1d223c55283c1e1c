package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.Tier.sized;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.UserThreads;
import org.ftqueue.it.load.work.CommandWorker;
import org.ftqueue.it.load.work.PipelineWorker;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three queues, workers from each to the next, and nodes and workers that are killed all the time: as many results as items. */
@Alone
@Tag("full")
class PipelineIT {
    private static final int ITEMS = sized(2_000, 50_000);
    private static final int ITEMS_OF_PROGRAMS = sized(1_000, 3_000);
    private static final int NODES_KILLED = sized(2, 4);

    /** Between two of them; the last items may wait for the leases of workers that died. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final int ITEMS_OF_A_PUSH = 1_000;
    private static final int WORKERS_OF_A_QUEUE = 4;
    private static final int COMMANDS_OF_A_QUEUE = 2;

    private static final Label ORDERS = Label.of("orders");
    private static final Label PARCELS = Label.of("parcels");
    private static final Label INVOICES = Label.of("invoices");

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onThreeNodes();

    @BeforeEach
    void createQueues() {
        for (Label label : List.of(ORDERS, PARCELS, INVOICES)) {
            SCENARIO.client().create(label).join();
        }
    }

    @AfterEach
    void destroyQueues() {
        for (Label label : List.of(ORDERS, PARCELS, INVOICES)) {
            SCENARIO.client().destroy(QueueRef.of(label), false).join();
        }
    }

    @Test
    void everyItemHasOneResultWhateverDies() throws Exception {
        List<UserThreads.User> workers = new ArrayList<>();
        for (int i = 0; i < WORKERS_OF_A_QUEUE; i++) {
            workers.add(worker(ORDERS, PARCELS, order -> "parcel " + order));
            workers.add(worker(PARCELS, INVOICES, parcel -> "invoice of " + parcel));
        }
        allGoThrough(ITEMS, workers);
    }

    @Test
    void everyItemHasOneResultOfProgramsToo() throws Exception {
        List<UserThreads.User> workers = new ArrayList<>();
        for (int i = 0; i < COMMANDS_OF_A_QUEUE; i++) {
            workers.add(command(ORDERS, PARCELS, "s/^/parcel /"));
            workers.add(command(PARCELS, INVOICES, "s/^/invoice of /"));
        }
        allGoThrough(ITEMS_OF_PROGRAMS, workers);
    }

    private static UserThreads.User worker(Label from, Label to, UnaryOperator<String> work) {
        return new PipelineWorker(SCENARIO.options(), QueueRef.of(from), QueueRef.of(to), work);
    }

    private static UserThreads.User command(Label from, Label to, String edit) {
        String ftq = Distribution.ofSystemProperty()
                .home()
                .resolve("bin")
                .resolve("ftq")
                .toString();
        return new CommandWorker(
                List.of(ftq, "--connect", NodeAddress.join(SCENARIO.cluster().addresses())),
                from,
                to,
                List.of("sed", edit));
    }

    private static void allGoThrough(int count, List<UserThreads.User> workers) throws InterruptedException {
        FtqClient client = SCENARIO.client();
        for (int first = 0; first < count; first += ITEMS_OF_A_PUSH) {
            client.push(QueueRef.of(ORDERS), items(first)).join();
        }
        int killed = 0;
        try (UserThreads load = new UserThreads(workers, SCENARIO.seed())) {
            do {
                long reached = (long) count * ++killed / NODES_KILLED;
                await().atMost(PATIENCE)
                        .until(() -> client.size(QueueRef.of(INVOICES)).join() >= reached);
                Fault fault = new Fault.KillNode(
                        SCENARIO.cluster(),
                        killed % 2 == 0
                                ? SCENARIO.cluster().awaitLeader()
                                : SCENARIO.cluster().followers().get(0));
                SCENARIO.faults().inject(fault);
                SCENARIO.faults().heal(fault);
            } while (killed < NODES_KILLED);
            load.finish();
        }
        System.out.println(killed + " nodes were killed");
        for (Label queue : List.of(ORDERS, PARCELS)) {
            QueueDetails left = client.details(QueueRef.of(queue)).join();
            assertThat(left.summary().size() + left.leased() + left.delayed() + left.dead())
                    .isZero();
        }
        List<String> invoices = popAll(client);
        assertThat(invoices).hasSize(count);
        assertThat(Set.copyOf(invoices))
                .isEqualTo(IntStream.range(0, count)
                        .mapToObj(i -> "invoice of parcel " + i)
                        .collect(Collectors.toSet()));
    }

    private static List<byte[]> items(int first) {
        return IntStream.range(first, first + ITEMS_OF_A_PUSH)
                .mapToObj(Item::of)
                .toList();
    }

    private static List<String> popAll(FtqClient client) {
        List<String> items = new ArrayList<>();
        while (client.size(QueueRef.of(INVOICES)).join() > 0) {
            client.pop(QueueRef.of(INVOICES), 10_000, Duration.ZERO).join().forEach(item -> items.add(Item.text(item)));
        }
        return items;
    }
}
