package org.ftqueue.it.bench.peer;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.it.bench.JobSystem;
import org.ftqueue.it.bench.LinkedSystem;

/** Quorum queues with confirms and manual acknowledgements. All clients use the node that leads them. */
public final class RabbitJobs implements JobSystem {
    private final RabbitSystem servers;
    private final List<Connection> connections = new ArrayList<>();

    /** Starts three servers, which reach each other directly or through links. */
    public RabbitJobs(boolean linked) throws IOException {
        servers = new RabbitSystem(linked ? PeerNetwork.linked() : PeerNetwork.direct());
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
    public Function<byte[], CompletableFuture<?>> producer(String queue) throws IOException, TimeoutException {
        return new RabbitChannel(connect(), queue)::publish;
    }

    @Override
    public void work(String queue, Consumer<byte[]> handler) throws IOException, TimeoutException {
        Channel channel = connect().createChannel();
        channel.basicQos(PLACES);
        channel.basicConsume(
                queue,
                false,
                (tag, delivery) -> {
                    handler.accept(delivery.getBody());
                    channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                },
                tag -> {});
    }

    private Connection connect() throws IOException, TimeoutException {
        Connection connection = servers.open(0);
        connections.add(connection);
        return connection;
    }

    @Override
    public String address() {
        return "amqp://127.0.0.1:" + servers.firstPort();
    }

    @Override
    public double entries() {
        return Double.NaN;
    }

    @Override
    public void close() {
        connections.forEach(Connection::abort);
        servers.close();
    }
}
