package org.ftqueue.it.bench;

import java.util.List;
import java.util.Locale;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Distribution;

/** Pushes to a cluster whose connections are all over TLS, beside one that has none, in turn. */
public final class TlsSpeed {
    private static final int MOST_CLIENTS = 64;
    private static final int WARM_UP_OUTSTANDING = 1024;

    private TlsSpeed() {}

    /** @param args pairs, seconds a measurement, seconds of warm-up */
    public static void main(String[] args) throws Exception {
        int pairs = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 3;
        double warmUpSeconds = args.length > 2 ? Double.parseDouble(args[2]) : 12;
        Distribution distribution = Distribution.ofSystemProperty();
        try (FtqSystem plain = new FtqSystem(distribution);
                FtqSystem secured =
                        new FtqSystem(distribution, ClusterSpec.ofThree().with(Own.CERTIFICATE))) {
            for (FtqSystem cluster : List.of(plain, secured)) {
                try (Target target = cluster.connect(MOST_CLIENTS)) {
                    ClosedLoop.run(target::push, WARM_UP_OUTSTANDING, warmUpSeconds, 0);
                }
            }
            for (int clients : List.of(MOST_CLIENTS, 1)) {
                Runs without = new Runs();
                Runs with = new Runs();
                for (int pair = 0; pair < pairs; pair++) {
                    without.add("plain, " + clients, measure(plain, clients, seconds));
                    with.add("TLS, " + clients, measure(secured, clients, seconds));
                }
                System.out.printf(
                        Locale.ROOT,
                        "| pushes of %d clients over TLS | %s | **%.2f** of %s |%n",
                        clients,
                        with.cells(),
                        with.rate() / without.rate(),
                        without.cells());
            }
        }
        System.exit(0);
    }

    private static ClosedLoop.Figures measure(FtqSystem cluster, int clients, double seconds)
            throws InterruptedException {
        try (Target target = cluster.connect(clients)) {
            return ClosedLoop.run(target::push, clients, 1, seconds);
        }
    }
}
