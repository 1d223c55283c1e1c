package org.ftqueue.it.bench;

import java.util.Locale;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.process.Distribution;

/**
 * One client that waits for each answer, at FTQueue and at ZooKeeper. Both run all the time and are measured in turn, so that the
 * machine's moods are the same for both, and their compilers have time to finish.
 */
public final class OneClient {
    private static final double WARM_UP_TURN_SECONDS = 5;

    private OneClient() {}

    /** @param args pairs, seconds a measurement, seconds of warm-up for each */
    public static void main(String[] args) throws Exception {
        int pairs = args.length > 0 ? Integer.parseInt(args[0]) : 21;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 1;
        double warmUpSeconds = args.length > 2 ? Double.parseDouble(args[2]) : 20;
        Distribution distribution = Distribution.ofSystemProperty();
        try (MeasuredSystem ours = new FtqSystem(distribution);
                MeasuredSystem theirs = Peer.ZOOKEEPER.start(distribution);
                Target atOurs = ours.connect(1);
                Target atTheirs = theirs.connect(1)) {
            for (double warm = 0; warm < warmUpSeconds; warm += WARM_UP_TURN_SECONDS) {
                ClosedLoop.run(atOurs::push, 1, WARM_UP_TURN_SECONDS, 0);
                ClosedLoop.run(atTheirs::push, 1, WARM_UP_TURN_SECONDS, 0);
            }
            Runs ofOurs = new Runs();
            Runs ofTheirs = new Runs();
            for (int pair = 0; pair < pairs; pair++) {
                ofOurs.add(FtqSystem.NAME, ClosedLoop.run(atOurs::push, 1, 0, seconds));
                ofTheirs.add(Peer.ZOOKEEPER.toString(), ClosedLoop.run(atTheirs::push, 1, 0, seconds));
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %s |%n| %s | %s |%nthe median time is **%.2f** of theirs%n",
                    FtqSystem.NAME,
                    ofOurs.cells(),
                    Peer.ZOOKEEPER,
                    ofTheirs.cells(),
                    ofOurs.p50Micros() / ofTheirs.p50Micros());
        }
        System.exit(0);
    }
}
