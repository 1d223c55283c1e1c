package org.ftqueue.it.bench.sequencer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ftqueue.it.bench.Spread;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastPlan;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastRun;

/** One plan on one system, as often as it was repeated. */
record Series(MulticastSystem system, MulticastPlan plan, List<MulticastRun> runs) {

    Series(MulticastSystem system, MulticastPlan plan) {
        this(system, plan, new ArrayList<>());
    }

    /** Once more; returns a line about it. */
    String run() throws IOException, InterruptedException {
        MulticastRun run = system.run(plan);
        runs.add(run);
        return String.format(
                Locale.ROOT,
                "%s | %s | %.0f delivered/s | p50 %.2f ms | p99 %.2f ms%s",
                system.title(),
                shape(),
                run.deliveredPerSecond(),
                run.p50Micros() / 1e3,
                run.p99Micros() / 1e3,
                run.drained() ? "" : " | not all was delivered in time");
    }

    /** Members, datagrams and loss in words. */
    String shape() {
        return String.format(
                Locale.ROOT,
                "%d members, datagrams of %,d bytes%s, loss %.0f %%",
                plan.members(),
                plan.datagramBytes(),
                plan.strict() ? ", strict" : "",
                100 * plan.loss());
    }

    double rate() {
        return Spread.of(runs, MulticastRun::deliveredPerSecond).median();
    }

    /** Median (minimum to maximum), and after how many runs something was still on its way when patience ended. */
    String rates() {
        long notDrained = runs.stream().filter(run -> !run.drained()).count();
        return Spread.of(runs, MulticastRun::deliveredPerSecond)
                + (notDrained == 0 ? "" : "; " + notDrained + " not drained");
    }

    double p50Millis() {
        return Spread.of(runs, MulticastRun::p50Micros).median() / 1e3;
    }

    double p99Millis() {
        return Spread.of(runs, MulticastRun::p99Micros).median() / 1e3;
    }
}
