package org.ftqueue.it.bench.peer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.ftqueue.it.bench.Target;

/** Producers that wait for all replicas, and members of a share group that get one record at a time. */
final class KafkaTarget implements Target.OfItems, Target.Workers, Target.Purgeable {
    private static final String BYTES = "org.apache.kafka.common.serialization.ByteArray";
    private static final Duration LONGEST_POLL = Duration.ofSeconds(60);

    private final String bootstrap;
    private final String topic;
    private final List<KafkaObject> producers = new ArrayList<>();
    private final List<KafkaObject> consumers = new ArrayList<>();
    private final BlockingCalls calls;

    KafkaTarget(String bootstrap, String topic, int connections) throws Exception {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.calls = new BlockingCalls(connections);
        Map<String, String> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "acks",
                "all",
                "linger.ms",
                "0",
                "key.serializer",
                BYTES + "Serializer",
                "value.serializer",
                BYTES + "Serializer");
        for (int i = 0; i < connections; i++) {
            KafkaObject producer = new KafkaObject(KafkaObject.create("clients.producer.KafkaProducer", settings));
            producers.add(producer);
            producer.call("partitionsFor", topic);
        }
    }

    @Override
    public CompletableFuture<?> push(int slot, byte[] item) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            Object message = KafkaObject.create("clients.producer.ProducerRecord", topic, item);
            producers.get(slot % producers.size()).call("send", message, KafkaObject.callback(done));
        } catch (Exception e) {
            done.completeExceptionally(e);
        }
        // A send can block, which the producer's own thread must not.
        return done.thenRunAsync(() -> {});
    }

    /** A poll acknowledges the last record in the request that fetches the next. */
    @Override
    public CompletableFuture<?> work(int slot) {
        return calls.run(() -> {
            if (consumer(slot).get("poll", LONGEST_POLL).get("isEmpty").value().equals(true)) {
                throw new TimeoutException("a member of the share group got no record");
            }
        });
    }

    private synchronized KafkaObject consumer(int slot) throws Exception {
        while (consumers.size() <= slot) {
            Map<String, String> settings = Map.of(
                    "bootstrap.servers",
                    bootstrap,
                    "group.id",
                    topic,
                    "share.acquire.mode",
                    "record_limit",
                    "max.poll.records",
                    "1",
                    "key.deserializer",
                    BYTES + "Deserializer",
                    "value.deserializer",
                    BYTES + "Deserializer");
            KafkaObject consumer = new KafkaObject(KafkaObject.create("clients.consumer.KafkaShareConsumer", settings));
            consumers.add(consumer);
            consumer.call("subscribe", List.of(topic));
        }
        return consumers.get(slot);
    }

    /** Does nothing, since no later load uses this topic. */
    @Override
    public void purge() {}

    @Override
    public synchronized void close() {
        calls.close();
        try {
            for (KafkaObject client : producers) {
                client.call("close", Duration.ZERO);
            }
            for (KafkaObject client : consumers) {
                client.call("close", Duration.ofSeconds(1));
            }
        } catch (Exception e) {
            throw new IllegalStateException("a client of Kafka does not close", e);
        }
    }
}
