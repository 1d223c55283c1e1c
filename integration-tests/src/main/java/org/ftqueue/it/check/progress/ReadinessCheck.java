package org.ftqueue.it.check.progress;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.ftqueue.it.check.progress.NodeView.Readyz;

/**
 * A node without {@linkplain NodeView#reached progress} does not keep saying ok, with or without a majority. A node of a healthy
 * majority that serves and has caught up does not keep failing.
 */
public final class ReadinessCheck {
    /** A node that is further behind may say that it catches up. */
    private static final long CAUGHT_UP_ENTRIES = 500;

    private ReadinessCheck() {}

    /** What the step from one observation to the next does to a delay. */
    private enum Step {
        ADDS,
        KEEPS,
        ENDS
    }

    /** Returns each time for which {@code /readyz} of a node was wrong, given observations in order of time. */
    public static List<Delay> delays(List<Observation> observations) {
        List<Delay> delays = new ArrayList<>();
        int nodes = observations.stream()
                .mapToInt(each -> each.nodes().size())
                .min()
                .orElse(0);
        IntStream.rangeClosed(1, nodes).forEach(node -> {
            String subject = "/readyz of n" + node;
            delays.addAll(sum(
                    observations,
                    (before, now) -> okWithoutProgress(node, before, now),
                    subject + " said ok while the node made no progress"));
            delays.addAll(sum(
                    observations,
                    (before, now) -> failsWhileServing(node, before, now),
                    subject + " failed while the node was healthy and served"));
        });
        return delays;
    }

    /** Only progress ends this delay, so that one failure among many answers does not excuse them. */
    private static Step okWithoutProgress(int node, Observation before, Observation now) {
        if (now.node(node).reached() > before.node(node).reached()) {
            return Step.ENDS;
        }
        return now.node(node).readyz() == Readyz.OK ? Step.ADDS : Step.KEEPS;
    }

    private static Step failsWhileServing(int node, Observation before, Observation now) {
        NodeView view = now.node(node);
        if (view.readyz() == Readyz.OK || !now.isInHealthyMajority(node)) {
            return Step.ENDS;
        }
        boolean serves =
                view.reached() > before.node(node).reached() && view.served() - view.applied() <= CAUGHT_UP_ENTRIES;
        return serves ? Step.ADDS : Step.KEEPS;
    }

    private static List<Delay> sum(
            List<Observation> observations, BiFunction<Observation, Observation, Step> rule, String what) {
        List<Delay> delays = new ArrayList<>();
        boolean open = false;
        for (int i = 1; i < observations.size(); i++) {
            Observation before = observations.get(i - 1);
            Observation now = observations.get(i);
            Step step = rule.apply(before, now);
            if (step == Step.ENDS) {
                open = false;
            } else if (step == Step.ADDS && now.closelyFollows(before)) {
                Delay soFar = open ? delays.remove(delays.size() - 1) : new Delay(before.at(), 0, what);
                delays.add(new Delay(soFar.from(), soFar.nanos() + now.at() - before.at(), what));
                open = true;
            }
        }
        return delays;
    }
}
