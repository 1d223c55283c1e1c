package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.Tier;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients everywhere while links are cut and healed and data centres stop and start: in the end all have all, once. */
class StormTest {
    private static final int OPERATIONS = 150;
    private static final long SEED = Tier.seedOr(20_261_121);

    @TempDir
    private Path data;

    @Test
    void allArriveOnceWhateverBecomesOfLinksAndDataCentres() throws Exception {
        Random random = new Random(SEED);
        try (DataCentres run = new DataCentres(data, 3, DataCentres.slow(1, 3, "0s..20ms")).start(1, 2, 3)) {
            List<CompletableFuture<Integer>> clients = new ArrayList<>();
            for (int home = 1; home <= 3; home++) {
                clients.add(puts(run.client("client-" + home, home), new Random(SEED + home), OPERATIONS, 0));
            }
            for (int fault = 0; fault < 30; fault++) {
                int from = 1 + random.nextInt(3);
                int to = 1 + (from + random.nextInt(2)) % 3;
                if (random.nextInt(6) == 0) {
                    run.stop(from);
                    run.start(from);
                } else {
                    run.change(from, to, new LinkChange.Cut());
                    run.status(to);
                    run.change(from, to, new LinkChange.Heal());
                }
            }
            int[] made = new int[4];
            for (int home = 1; home <= 3; home++) {
                made[home] = DataCentres.get(clients.get(home - 1));
                run.change(home, 1 + home % 3, new LinkChange.Delay(LinkDelay.NONE));
            }
            List<List<Write>> shown = new ArrayList<>();
            for (int home = 1; home <= 3; home++) {
                for (int origin = 1; origin <= 3; origin++) {
                    run.awaitApplied(home, origin, made[origin]);
                    assertThat(run.status(home).figures().applied()).containsEntry(origin, (long) made[origin]);
                }
                shown.add(DataCentres.get(run.client("reader", home).board()).stream()
                        .sorted((a, b) -> a.version().compareTo(b.version()))
                        .toList());
            }
            assertThat(shown.get(0)).isNotEmpty().isEqualTo(shown.get(1)).isEqualTo(shown.get(2));
        }
    }

    /** Does so many operations one after the other; gives how many of them were puts. */
    private static CompletableFuture<Integer> puts(CausalClient client, Random random, int left, int made) {
        if (left == 0) {
            return CompletableFuture.completedFuture(made);
        }
        String key = "key-" + random.nextInt(10);
        return random.nextBoolean()
                ? client.put(key, "value " + left, told -> {})
                        .thenCompose(write -> puts(client, random, left - 1, made + 1))
                : client.get(key).thenCompose(write -> puts(client, random, left - 1, made));
    }
}
