package org.ftqueue.it.bench.peer;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.it.bench.MeasuredSystem;
import org.ftqueue.it.process.Distribution;

/** Systems that FTQueue is measured beside. */
public enum Peer {
    ZOOKEEPER("ZooKeeper"),
    ETCD("etcd", "etcd"),
    RABBITMQ("RabbitMQ", "rabbitmq-server"),
    NATS("NATS", "nats-server"),
    KAFKA("Kafka");

    private final String title;
    private final String[] programs;

    Peer(String title, String... programs) {
        this.title = title;
        this.programs = programs;
    }

    /** Those of them that can be run here; says of the others that they are not installed. */
    public static List<Peer> installed(Peer... wanted) {
        return Stream.of(wanted)
                .filter(peer -> ForeignServers.areInstalled(peer.programs))
                .toList();
    }

    /**
     * Starts new servers.
     *
     * @param distribution says how JVMs are run here
     */
    public MeasuredSystem start(Distribution distribution) throws Exception {
        return switch (this) {
            case ZOOKEEPER -> new ZooKeeperSystem(distribution);
            case ETCD -> new EtcdSystem();
            case RABBITMQ -> new RabbitSystem();
            case NATS -> new NatsSystem();
            case KAFKA -> new KafkaSystem(distribution);
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
