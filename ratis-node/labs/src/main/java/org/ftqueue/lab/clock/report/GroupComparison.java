package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ftqueue.lab.clock.analysis.Estimate;
import org.ftqueue.lab.clock.analysis.Permutations;

/** How two groups of an experiment differ, in sentences that hold for the runs that were made. */
final class GroupComparison {
    private static final int SLOWEST = 0;

    /** A difference is told if chance alone makes one as large in fewer cases than this. */
    private static final double LEVEL = 0.01;

    /**
     * Runs in each group, below which a missing difference means little. Five runs reach {@link #LEVEL} only if no values of
     * the groups overlap, and the random rates make most of them overlap.
     */
    private static final int ENOUGH_RUNS = 20;

    private static final String MORE_RUNS =
            "For more runs, use 'ftq clocks experiment --virtual --runs " + ENOUGH_RUNS + "'.";

    private static final String HOW_TO_READ =
            ("Means over the slowest machine of each run, with 95 %% confidence intervals. A difference"
                            + " is reported only if it is statistically significant in a permutation test: of all ways to"
                            + " split the same runs into two groups, fewer than 1 in %.0f put the means so far apart.")
                    .formatted(1 / LEVEL);

    private static final List<Subject> SUBJECTS = List.of(
            new Subject("longest jump", Measure.LONGEST_JUMP),
            new Subject("queue at the end", Measure.QUEUED),
            new Subject("distance from the leading clock at the end", Measure.BEHIND));

    private final Group one;
    private final Group other;
    private final String withOne;
    private final String withOther;

    /** What is compared; never less than 0. */
    private record Subject(String name, Measure measure) {}

    /** More than chance explains. */
    private record Difference(String subject, Estimate large, Estimate small) {

        String than(String elsewhere) {
            return hasRatio() ? times() + " that " + elsewhere : "larger than " + elsewhere;
        }

        String again() {
            return hasRatio() ? times() + " as large" : "larger";
        }

        /** Nothing is so many times a mean that may as well be 0. */
        private boolean hasRatio() {
            return small.low() > 0;
        }

        private String times() {
            double ratio = large.mean() / small.mean();
            String digits = ratio < 1.095 ? "%.2f" : ratio < 9.95 ? "%.1f" : "%.0f";
            String text = String.format(Locale.ROOT, digits, ratio).replaceFirst("\\.0+$", "");
            return text.equals("2") ? "twice" : text + " times";
        }
    }

    private GroupComparison(Group one, Group other) {
        this.one = one;
        this.other = other;
        List<String> ofOne = new ArrayList<>(one.conditions());
        List<String> ofOther = new ArrayList<>(other.conditions());
        ofOne.removeAll(other.conditions());
        ofOther.removeAll(one.conditions());
        boolean named = ofOne.isEmpty() || !one.choices().equals(other.choices());
        withOne = named ? "in " + one.name() : "with " + String.join(" and ", ofOne);
        withOther = named ? "in " + other.name() : "with " + String.join(" and ", ofOther);
    }

    /**
     * A paragraph for each group but the first, with which it is compared, and how to read them.
     *
     * @param groups at least two
     */
    static List<String> withFirst(List<Group> groups) {
        List<String> paragraphs = new ArrayList<>();
        for (Group group : groups.subList(1, groups.size())) {
            paragraphs.add(new GroupComparison(groups.get(0), group).paragraph());
        }
        paragraphs.add(HOW_TO_READ);
        return paragraphs;
    }

    private String paragraph() {
        List<String> sentences = new ArrayList<>();
        if (Permutations.leastChance(one.runs().size(), other.runs().size()) >= LEVEL) {
            sentences.add(tooFew() + " a difference. " + MORE_RUNS);
        } else {
            sentences.addAll(differences());
        }
        return one.name() + " and " + other.name() + ": " + String.join(" ", sentences);
    }

    /** One sentence for what is larger in the one group, one for what is larger in the other, one for the rest. */
    private List<String> differences() {
        List<Difference> ofOne = new ArrayList<>();
        List<Difference> ofOther = new ArrayList<>();
        List<String> alike = new ArrayList<>();
        for (Subject subject : SUBJECTS) {
            double[] ones = subject.measure.values(one.runs(), SLOWEST);
            double[] others = subject.measure.values(other.runs(), SLOWEST);
            Estimate first = Estimate.of(ones);
            Estimate second = Estimate.of(others);
            if (Permutations.chance(ones, others) >= LEVEL) {
                alike.add("the " + subject.name + both(first, second));
            } else if (first.mean() > second.mean()) {
                ofOne.add(new Difference(subject.name, first, second));
            } else {
                ofOther.add(new Difference(subject.name, second, first));
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!ofOne.isEmpty()) {
            sentences.add(sentence(ofOne, withOne, withOther));
        }
        if (!ofOther.isEmpty()) {
            sentences.add(sentence(ofOther, withOther, withOne));
        }
        if (!alike.isEmpty()) {
            String subjects = String.join(", and in ", alike);
            sentences.add(
                    Math.min(one.runs().size(), other.runs().size()) < ENOUGH_RUNS
                            ? tooFew() + " a difference in " + subjects + ". " + MORE_RUNS
                            : "No significant difference in " + subjects + ".");
        }
        return sentences;
    }

    private String tooFew() {
        return one.runs().size() + " and " + other.runs().size() + " runs are too few to tell whether there is";
    }

    /** Where it is larger and where it is smaller is said once, of the first. */
    private static String sentence(List<Difference> differences, String where, String elsewhere) {
        List<String> parts = new ArrayList<>();
        for (Difference each : differences) {
            String larger = parts.isEmpty() ? each.than(elsewhere) : each.again();
            parts.add("the " + each.subject + " is " + larger + both(each.large, each.small));
        }
        return Character.toUpperCase(where.charAt(0)) + where.substring(1) + " " + String.join("; ", parts) + ".";
    }

    private static String both(Estimate one, Estimate other) {
        return ", " + Interval.withMean(one) + " and " + Interval.withMean(other);
    }
}
