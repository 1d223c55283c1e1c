package org.ftqueue.it.campaign;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.ftqueue.it.bench.Spread;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.progress.AnswerCheck;
import org.ftqueue.it.check.progress.Delay;
import org.ftqueue.it.check.progress.ReadinessCheck;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;
import org.ftqueue.lab.page.Report;

/** What a run says to somebody who was not there. */
final class RunReport {
    /** What clients got shortly before a fault and after it. */
    private static final long BESIDE = TimeUnit.SECONDS.toNanos(3);

    private static final double NINETY_NINE = 0.99;

    private final Recorded run;
    private final List<Recorded.Judgement> judgements;
    private final Availability availability;

    private RunReport(Recorded run, List<Recorded.Judgement> judgements) {
        this.run = run;
        this.judgements = judgements;
        this.availability = new Availability(run.queues());
    }

    static Report of(Recorded run, List<Recorded.Judgement> judgements) {
        return new RunReport(run, judgements).report();
    }

    private Report report() {
        Verdict worst = Verdict.worst(
                judgements.stream().map(Recorded.Judgement::verdict).toList());
        Plan plan = run.plan();
        return new Report(
                worst instanceof Verdict.Passed
                        ? "Every guarantee held"
                        : worst instanceof Verdict.Violated
                                ? "A guarantee was broken"
                                : "Not everything could be judged",
                "%d faults of %d kinds on %d nodes in %d s, under %d clients of the queues, %d users of the chat and %d workers"
                        .formatted(
                                run.strikes().size(),
                                run.strikes().stream()
                                        .map(FaultInterval::kind)
                                        .distinct()
                                        .count(),
                                plan.nodes(),
                                TimeUnit.NANOSECONDS.toSeconds(availability.end()),
                                plan.clients(),
                                plan.users(),
                                plan.workers()),
                List.of(
                        new Report.Section("What was checked", checked()),
                        new Report.Section("What happened", happened()),
                        new Report.Section("What each kind of fault costs", List.of(byKind())),
                        new Report.Section("Every fault", List.of(everyFault())),
                        new Report.Section("Again", again())));
    }

    private List<Block> checked() {
        List<Block> blocks = new ArrayList<>();
        WorkHistory jobs = run.jobs().orElse(WorkHistory.EMPTY);
        for (Recorded.Judgement judgement : judgements) {
            if (judgement.verdict() instanceof Verdict.Violated violated) {
                violated.reasons().forEach(reason -> blocks.add(new Block.Notice(reason)));
            }
        }
        blocks.add(new Block.Table(
                "",
                List.of("claim", "verdict"),
                judgements.stream()
                        .map(judgement -> List.of(judgement.claim(), word(judgement.verdict())))
                        .toList()));
        blocks.add(new Block.Paragraph(
                ("%,d answers of the queues, %,d of the chat and %,d to workers were checked, and %,d messages that were shown. "
                                + "%d outcomes stayed unknown.")
                        .formatted(
                                run.queues().answered(),
                                run.chat().applied(),
                                run.work().answered() + jobs.answered(),
                                run.chat().shown().size(),
                                run.queues().unknownCommands().size()
                                        + run.chat().unknown()
                                        + run.work().unknown()
                                        + jobs.unknown())));
        blocks.add(new Block.Paragraph(run.observations()
                .map(observed -> "Longest wait: " + longest(AnswerCheck.delays(observed, run.queues()))
                        + ". Longest wrong /readyz: " + longest(ReadinessCheck.delays(observed)) + ".")
                .orElse("Progress is not judged: the release that recorded this run did not observe it.")));
        if (run.jobs().isPresent()) {
            blocks.add(cases());
        }
        return blocks;
    }

    private Block cases() {
        List<List<String>> rows = new ArrayList<>();
        for (Recorded.Judgement judgement : judgements) {
            judgement.cases().forEach((name, count) -> rows.add(List.of(judgement.claim(), name, whole(count))));
        }
        return new Block.Table(
                "The cases that tested each claim about jobs. A claim is undecided if one of its cases never occurred.",
                List.of("claim", "case", "times"),
                rows);
    }

    private static String longest(List<Delay> delays) {
        return Delay.longestFirst(delays).findFirst().map(Delay::toString).orElse("none");
    }

    private static String word(Verdict verdict) {
        if (verdict instanceof Verdict.Undecided undecided) {
            return "not decided: " + undecided.why();
        }
        return verdict instanceof Verdict.Passed ? "held" : "BROKEN";
    }

    private List<Block> happened() {
        return List.of(
                new Block.Paragraph(
                        "Blue: the node leads. Orange: a fault, pale while it is being healed; numbers are those of"
                                + " the table below. Green: answers that clients of the queues got."),
                new Block.Drawing("Nodes, faults and answers over time", Timeline.of(run, availability)));
    }

    private Block byKind() {
        List<List<String>> rows = run.strikes().stream()
                .filter(interval -> !interval.kind().usesSecondCluster())
                .sorted(Comparator.comparing(FaultInterval::kind))
                .collect(Collectors.groupingBy(FaultInterval::choice, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
        return new Block.Table(
                "Silence is the longest time in which no client of the queues got any answer, from the moment of the fault until"
                        + " every node was back. Answers a second: in the 3 s before, while it was there, in the 3 s after.",
                List.of("fault", "times", "silence ms, median", "p99", "before", "during", "after"),
                rows);
    }

    private List<String> row(FaultChoice kind, List<FaultInterval> strikes) {
        double[] silences = strikes.stream()
                .mapToDouble(interval -> availability.longestSilence(interval.begun(), interval.healed()) / 1e6)
                .sorted()
                .toArray();
        return List.of(
                kind.toString(),
                Integer.toString(strikes.size()),
                whole(Spread.of(Arrays.stream(silences).boxed().toList()).median()),
                whole(silences[(int) Math.ceil(NINETY_NINE * silences.length) - 1]),
                whole(mean(strikes, interval -> availability.perSecond(interval.begun() - BESIDE, interval.begun()))),
                whole(mean(strikes, interval -> availability.perSecond(interval.begun(), interval.healing()))),
                whole(mean(
                        strikes, interval -> availability.perSecond(interval.healed(), interval.healed() + BESIDE))));
    }

    private static double mean(List<FaultInterval> strikes, ToDoubleFunction<FaultInterval> figure) {
        return strikes.stream().mapToDouble(figure).average().orElse(0);
    }

    private Block everyFault() {
        List<List<String>> rows = new ArrayList<>();
        for (FaultInterval interval : run.strikes()) {
            rows.add(List.of(
                    Integer.toString(rows.size() + 1),
                    String.format(Locale.ROOT, "%.1f", interval.begun() / 1e9),
                    interval.choice().toString(),
                    interval.what(),
                    whole((interval.healing() - interval.begun()) / 1e6),
                    whole((interval.healed() - interval.healing()) / 1e6),
                    whole(availability.longestSilence(interval.begun(), interval.healed()) / 1e6)));
        }
        return new Block.Table(
                "", List.of("number", "at s", "fault", "to whom", "there ms", "healed in ms", "silence ms"), rows);
    }

    private List<Block> again() {
        String kinds = run.plan().kinds().equals(FaultChoice.of(List.of(FaultKind.values())))
                ? ""
                : " --kinds "
                        + run.plan().kinds().stream().map(FaultChoice::toString).collect(Collectors.joining(","));
        Plan plan = run.plan();
        return List.of(new Block.Paragraph(
                "integration-tests/faults run --seed %d --nodes %d --faults %d --clients %d --users %d --workers %d%s%s"
                        .formatted(
                                plan.seed(),
                                plan.nodes(),
                                plan.faults(),
                                plan.clients(),
                                plan.users(),
                                plan.workers(),
                                (plan.brief() ? " --brief" : "")
                                        + (plan.tls() ? " --tls" : "")
                                        + (plan.intermediateCa() ? " --intermediate-ca" : "")
                                        + (plan.heapMebibytes() == 0
                                                ? ""
                                                : " --backlog-for-heap " + plan.heapMebibytes())
                                        + (plan.itemsInHeap() ? " --items-in-heap" : "")
                                        + (plan.transport() == Transport.FRAMES
                                                ? ""
                                                : " --transport " + plan.transport()),
                                kinds)));
    }

    private static String whole(double value) {
        return Figure.of(Math.round(value));
    }
}
