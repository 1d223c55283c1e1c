package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;

/** Three nodes with the library's workers. All clients use the leader, through no link. */
final class FtqJobs implements JobSystem {
    private final FtqSystem servers;
    private final NodeAddress leader;
    private final List<FtqClient> clients = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private int reads;

    FtqJobs(Distribution distribution, boolean linked) {
        servers = new FtqSystem(
                distribution, linked ? ClusterSpec.ofThree().with(ClusterSpec.Own.LINKS) : ClusterSpec.ofThree());
        leader = servers.home(servers.leader());
    }

    @Override
    public LinkedSystem servers() {
        return servers;
    }

    @Override
    public List<Long> pids() {
        return servers.pids();
    }

    @Override
    public Function<byte[], CompletableFuture<?>> producer(String label) {
        FtqClient client = connect();
        QueueRef queue = QueueRef.of(client.create(Label.of(label)).join());
        return job -> client.push(queue, List.of(job), PushOptions.NONE);
    }

    @Override
    public void work(String queue, Consumer<byte[]> handler) {
        workers.add(connect().work(WorkOptions.of(queue).withParallel(PLACES), item -> handler.accept(item.bytes())));
    }

    private FtqClient connect() {
        FtqClient client = FtqClient.connect(
                ClientOptions.of(List.of(leader)).withOnlyThese().withFollowLeader(false));
        clients.add(client);
        return client;
    }

    @Override
    public String address() {
        return leader.toString();
    }

    @Override
    public double entries() {
        Outcome read = clients.get(0)
                .read(new QueueCommand.Query.ListQueues("*", 0, 1))
                .join()
                .outcome();
        return (double) ((Outcome.Applied) read).position().index() - reads++;
    }

    @Override
    public void close() {
        if (!servers.home(servers.leader()).equals(leader)) {
            System.out.println("the leader has changed, so the clients used a follower; run it again");
        }
        workers.forEach(Worker::close);
        clients.forEach(FtqClient::close);
        servers.close();
    }
}
