package org.ftqueue.it.bench.sequencer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ftqueue.it.bench.Parts;
import org.ftqueue.it.bench.wire.Circumstances;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastPlan;

/**
 * The sequencer against JGroups: messages in one order without queues, fresh processes for each run, the systems in turn.
 * Then queue operations on the sequencer against those on Raft. Prints a line a run and at the end the tables.
 */
public final class SequencerSpeed {
    private static final int MEMBERS = 3;
    private static final int MORE_MEMBERS = 5;
    private static final int LARGE = 60_000;
    private static final int USUAL = 1_400;
    private static final int MESSAGE_BYTES = 32;
    private static final int LOW_SECONDS = 2;

    /** Without loss a member is as fast as its compiled code, which takes a while to come. */
    private static final int WARMUP_SECONDS = 3;

    private static final int WARMUP_SECONDS_UNDER_LOSS = 2;

    /** JGroups takes half a minute for each, and says the same every time. */
    private static final int PEER_REPETITIONS_UNDER_LOSS = 2;

    private SequencerSpeed() {}

    /** @param args repetitions, seconds a measurement; {@code --no-loss} for three members without loss only */
    public static void main(String[] args) throws Exception {
        List<Double> numbers = Parts.numbers(args);
        int repetitions = numbers.isEmpty() ? 3 : numbers.get(0).intValue();
        int seconds = numbers.size() > 1 ? numbers.get(1).intValue() : 2;
        boolean whole = !List.of(args).contains("--no-loss");
        Distribution distribution = Distribution.ofSystemProperty();
        String circumstances = Circumstances.now(distribution);
        List<Series> losses = new ArrayList<>();
        for (double loss : whole ? new double[] {0, 0.01, 0.1, 0.3} : new double[] {0}) {
            addBoth(losses, plan(MEMBERS, loss, LARGE, false, seconds));
        }
        List<Series> shapes = new ArrayList<>();
        shapes.add(new Series(MulticastSystem.FTQUEUE, plan(MEMBERS, 0, USUAL, false, seconds)));
        if (whole) {
            addBoth(shapes, plan(MORE_MEMBERS, 0, LARGE, false, seconds));
            shapes.add(new Series(MulticastSystem.FTQUEUE, plan(MEMBERS, 0, LARGE, true, seconds)));
        }
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            run(losses, repetition);
        }
        run(shapes, 1);
        String pushes = whole ? new QueuePushes(distribution, seconds).run(Math.min(2, repetitions)) : "";
        System.out.printf(
                Locale.ROOT,
                "%n%s, %d repetitions of %d s; messages of %d bytes.%n%n",
                circumstances,
                repetitions,
                seconds,
                MESSAGE_BYTES);
        System.out.println(MulticastTable.ofLosses(losses));
        System.out.println(MulticastTable.ofShapes(shapes, losses));
        System.out.println(pushes);
        System.exit(0);
    }

    private static void addBoth(List<Series> all, MulticastPlan plan) {
        for (MulticastSystem system : MulticastSystem.values()) {
            all.add(new Series(system, plan));
        }
    }

    private static MulticastPlan plan(int members, double loss, int datagramBytes, boolean strict, int seconds) {
        int warmup = loss > 0 ? WARMUP_SECONDS_UNDER_LOSS : WARMUP_SECONDS;
        return new MulticastPlan(members, loss, datagramBytes, strict, MESSAGE_BYTES, warmup, LOW_SECONDS, seconds);
    }

    private static void run(List<Series> all, int repetition) throws IOException, InterruptedException {
        for (Series series : all) {
            if (series.system() == MulticastSystem.JGROUPS
                    && series.plan().loss() > 0
                    && repetition > PEER_REPETITIONS_UNDER_LOSS) {
                continue;
            }
            System.out.println(repetition + " | " + series.run());
        }
    }
}
