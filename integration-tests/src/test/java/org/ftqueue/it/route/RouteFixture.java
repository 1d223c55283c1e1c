package org.ftqueue.it.route;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** One node with the queues {@code jobs}, which keeps done items and allows one delivery, and {@code out}. */
abstract class RouteFixture {
    static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    TestCluster cluster;
    UserEnvironment user;
    FtqClient client;
    volatile TestRoute route;

    @BeforeEach
    void createQueues(@TempDir Path home) {
        cluster = SharedCluster.ONE_NODE.take();
        SharedCluster.ONE_NODE.destroyQueues();
        user = UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()))
                .with("FTQ_URL_SECRET", TestRoute.SECRET);
        client = closedAfter(FtqClient.connect(ClientOptions.of(cluster.addresses())));
        client.create(Label.of("jobs")).join();
        client.create(Label.of("out")).join();
        client.settings(JOBS)
                .keepDone(Duration.ofHours(1))
                .maxDeliveries(1)
                .apply()
                .join();
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    <T extends AutoCloseable> T closedAfter(T resource) {
        opened.push(resource);
        return resource;
    }

    void serve(TestRoute.Jobs handler) throws IOException {
        route = closedAfter(new TestRoute(handler));
    }

    void allowDeliveries(int count) {
        client.settings(JOBS).maxDeliveries(count).apply().join();
    }

    ItemId push(String body) {
        return push(Item.of(body), PushOptions.NONE);
    }

    ItemId push(byte[] body, PushOptions options) {
        return client.pushForIds(JOBS, List.of(body), options).join().ids().get(0);
    }

    QueuedItem status(ItemId id) {
        return client.status(JOBS, id).join();
    }

    String reason(ItemId id) {
        return status(id).failure().orElseThrow().reason();
    }

    List<QueuedItem> pushed() {
        return client.items(QueueRef.of(Label.of("out")), ItemFilter.ALL, Optional.empty(), 100)
                .join()
                .items();
    }

    /** Runs a command whose words have no spaces. */
    Ended ftq(String words) {
        return new InProcessFtq(user).run(words.split(" "));
    }

    Ended work(String options) {
        return ftq("work jobs --url " + route.url() + " " + options);
    }
}
