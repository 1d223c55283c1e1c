package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.Dice;

/**
 * A job of the {@link WorkerSimulation}. No other job has its name, or any of its texts.
 *
 * @param script in the language of {@link SimulatedWorkers}
 * @param pages the texts that it pushes before checkpoints
 * @param last the texts that it pushes with its acknowledgement
 * @param effects the texts that it pushes inside once in every run
 * @param trouble its last statement
 */
record RandomJob(
        String name, String script, List<String> pages, List<String> last, List<String> effects, String trouble) {
    private static final String DEAF = "first deaf 25000";
    private static final String HANGS = "first sleep 3600000";

    /** Returns a quick job without pushes, whose acknowledgement can be lazy. */
    static RandomJob plain(String name) {
        return new RandomJob(name, "job " + name + "; return", List.of(), List.of(), List.of(), "return");
    }

    /** Returns a job that stores a push with a checkpoint after 300 ms. Its target is never full. */
    static RandomJob withOnePage(String name) {
        String script = "job " + name + "; sleep 300; push receipts " + name + "; checkpoint; return";
        return new RandomJob(name, script, List.of(name), List.of(), List.of(), "return");
    }

    /** Returns a job whose acknowledgement needs a turn at the node. Its target is never full. */
    static RandomJob withALargeResult(String name) {
        String script = "job " + name + "; bulk receipts; push receipts " + name + "; return";
        return new RandomJob(name, script, List.of(), List.of(name), List.of(), "return");
    }

    /** @param limitedDeliveries whether the queue makes a dead letter of a job that always fails */
    static RandomJob of(String name, Dice dice, boolean limitedDeliveries) {
        List<String> statements = new ArrayList<>(List.of("job " + name));
        List<String> pages = new ArrayList<>();
        List<String> last = new ArrayList<>();
        List<String> effects = new ArrayList<>();
        String target = dice.oneOf("results", "results", "guarded");
        String sleep = "sleep " + dice.oneOf(0, 300, 4_000);
        int checkpoints = dice.oneOf(0, 0, 2);
        for (int page = 0; page <= checkpoints; page++) {
            String text = name + "/" + page;
            if (dice.percent(25)) {
                boolean always = dice.percent(70);
                statements.add((always ? "" : "first ") + "once receipts " + text + "/once");
                effects.addAll(always ? List.of(text + "/once") : List.of());
            }
            statements.add(sleep);
            if (dice.percent(80)) {
                statements.add("push " + target + " " + text);
                (page < checkpoints ? pages : last).add(text);
            }
            if (page < checkpoints) {
                statements.add("checkpoint");
            }
        }
        String trouble = dice.percent(55)
                ? "return"
                : dice.oneOf("first fail", "first fail", HANGS, DEAF, "reject", limitedDeliveries ? "fail" : HANGS);
        statements.add(trouble);
        return new RandomJob(name, String.join("; ", statements), pages, last, effects, trouble);
    }

    /** Returns whether its handler may fail or time out in such a delivery. */
    boolean mayFail(boolean firstDelivery) {
        return neverSucceeds() || (firstDelivery && trouble.startsWith("first"));
    }

    boolean neverSucceeds() {
        return trouble.equals("fail") || trouble.equals("reject");
    }

    /** Returns whether its first run outlasts its timeout, so that the worker lets the lease expire. */
    boolean isDeaf() {
        return trouble.equals(DEAF);
    }
}
