package org.ftqueue.it.bench.causal;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.ClosedLoop;
import org.ftqueue.it.process.TestDataCentres;
import org.ftqueue.lab.causal.client.CausalClient;

/** Clients of one data centre as fast as they can, while the links have no delay and while they have one, in turn. */
final class LocalOperations {
    private static final List<Delays> DELAYS = List.of(Delays.NONE, Delays.same(Duration.ofSeconds(1)));
    private static final List<Integer> CLIENTS = List.of(1, 16);
    private static final int KEYS = 64;
    private static final double COMPILING_SECONDS = 5;

    /** More than the delay, so that as much arrives elsewhere while it is measured as is written, and nothing older. */
    private static final double WARM_UP_SECONDS = 1.2;

    private static final double GETS_WARM_UP_SECONDS = 0.3;

    private final TestDataCentres dataCentres;
    private final double seconds;
    private final List<LoadFigures> figures = new ArrayList<>();
    private final List<CausalClient> clients;

    private LocalOperations(TestDataCentres dataCentres, double seconds) {
        this.dataCentres = dataCentres;
        this.seconds = seconds;
        this.clients = IntStream.range(0, CLIENTS.get(CLIENTS.size() - 1))
                .mapToObj(slot -> dataCentres.client("client-" + slot, 1))
                .toList();
        for (LoadFigures.Kind kind : LoadFigures.Kind.values()) {
            CLIENTS.forEach(count -> DELAYS.forEach(delays -> figures.add(new LoadFigures(kind, count, delays))));
        }
    }

    /** Returns the table, and what the disk does by itself. */
    static String run(TestDataCentres dataCentres, int repetitions, double seconds)
            throws IOException, InterruptedException {
        LocalOperations operations = new LocalOperations(dataCentres, seconds);
        operations.clients.forEach(
                client -> client.put(key(0), "value", waiting -> {}).join());
        ClosedLoop.run(operations.operation(LoadFigures.Kind.HALF), operations.clients.size(), COMPILING_SECONDS, 0);
        ForcedWrites disk = new ForcedWrites(dataCentres.directory());
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            Links.awaitNothingOnTheWay(dataCentres);
            disk.measure();
            operations.measure();
        }
        return LoadFigures.table(operations.figures) + "\n" + disk + "\n";
    }

    private void measure() throws InterruptedException {
        for (LoadFigures load : figures) {
            boolean writes = load.kind() != LoadFigures.Kind.GETS;
            if (!writes) {
                Links.awaitNothingOnTheWay(dataCentres);
            }
            Links.delay(dataCentres, load.delays());
            ClosedLoop.Figures run = ClosedLoop.run(
                    operation(load.kind()), load.clients(), writes ? WARM_UP_SECONDS : GETS_WARM_UP_SECONDS, seconds);
            load.add(run);
        }
    }

    private IntFunction<CompletableFuture<?>> operation(LoadFigures.Kind kind) {
        return slot -> {
            CausalClient client = clients.get(slot);
            ThreadLocalRandom random = ThreadLocalRandom.current();
            String key = key(random.nextInt(KEYS));
            boolean reads = switch (kind) {
                case PUTS -> false;
                case HALF -> random.nextBoolean();
                case GETS -> true;
            };
            return reads ? client.get(key) : client.put(key, "value", waiting -> {});
        };
    }

    private static String key(int number) {
        return "key " + number;
    }
}
