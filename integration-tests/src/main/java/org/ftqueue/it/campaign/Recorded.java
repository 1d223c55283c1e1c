package org.ftqueue.it.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.it.check.Checks;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.chat.ChatChecks;
import org.ftqueue.it.check.chat.ChatHistory;
import org.ftqueue.it.check.job.JobChecks;
import org.ftqueue.it.check.progress.AnswerCheck;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.check.progress.Delay;
import org.ftqueue.it.check.progress.Observation;
import org.ftqueue.it.check.progress.ReadinessCheck;
import org.ftqueue.it.check.work.WorkChecks;
import org.ftqueue.it.check.work.WorkHistory;

/**
 * Everything that a run left behind.
 *
 * @param jobs      empty for a run without workers, or of a release before 0.6.0
 * @param replicas  whether the nodes had the same state at the end
 * @param incidents unexpected exits of nodes, full heaps, and violations that a fault, the standing backlog, the schedule or the SQS
 *                  clients found; a line that begins with {@link CpuShortage#EXCUSE} is undecided
 * @param observations in order of time; empty for a run of a release before 0.4.0, which gets no verdict on progress
 */
public record Recorded(
        Plan plan,
        List<FaultInterval> strikes,
        List<LeaderInterval> reigns,
        History queues,
        ChatHistory chat,
        WorkHistory work,
        Optional<WorkHistory> jobs,
        Verdict replicas,
        List<String> incidents,
        Optional<List<Observation>> observations,
        List<CpuShortage> shortages) {
    public static final String QUEUES_CLAIM =
            "Queues are linearizable, each request was executed once, nothing acknowledged is lost";
    public static final String CHAT_CLAIM =
            "Every message was delivered in order, and none again that was acknowledged";
    public static final String REPLICAS_CLAIM = "All nodes came back, with the same state at the same position";
    public static final String INCIDENTS_CLAIM =
            "No node exited unexpectedly or ran out of heap, the standing backlogs were whole, the schedules fired once for each due time and never in a pause, each SQS message was stored once and kept its long wait, and the checks of each fault passed";

    public Recorded {
        strikes = List.copyOf(strikes);
        reigns = List.copyOf(reigns);
        incidents = List.copyOf(incidents);
        observations = observations.map(List::copyOf);
        shortages = List.copyOf(shortages);
    }

    /** What is claimed of a cluster, and whether it held. A claim about jobs also has the counts of the cases that tested it. */
    public record Judgement(String claim, Verdict verdict, Map<String, Integer> cases) {
        public Judgement(String claim, Verdict verdict) {
            this(claim, verdict, Map.of());
        }

        /** Returns the lines that a run prints: the verdict and the claim, and the reasons indented below. */
        public String text() {
            if (verdict instanceof Verdict.Passed) {
                return "held      " + claim + "\n";
            }
            return (verdict instanceof Verdict.Violated ? "BROKEN    " : "undecided ") + claim + "\n"
                    + verdict.toString().indent(10);
        }

        /** Judges a history of jobs. */
        public static List<Judgement> ofJobs(WorkHistory jobs) {
            return JobChecks.findings(jobs).stream()
                    .map(finding -> new Judgement(finding.claim(), finding.verdict(), finding.cases()))
                    .toList();
        }
    }

    /** Takes seconds for a million operations. */
    public List<Judgement> judge() {
        List<Judgement> judgements = new ArrayList<>();
        judgements.add(new Judgement(QUEUES_CLAIM, Checks.verdict(queues)));
        if (plan.users() > 0) {
            judgements.add(new Judgement(CHAT_CLAIM, ChatChecks.verdict(chat)));
        }
        if (plan.workers() > 0) {
            WorkChecks.verdicts(work).forEach((claim, verdict) -> judgements.add(new Judgement(claim, verdict)));
        }
        jobs.ifPresent(history -> judgements.addAll(Judgement.ofJobs(history)));
        observations.ifPresent(observed -> judgements.addAll(judgeProgress(observed)));
        judgements.add(new Judgement(REPLICAS_CLAIM, replicas));
        judgements.add(new Judgement(INCIDENTS_CLAIM, judgeIncidents()));
        return judgements;
    }

    private Verdict judgeIncidents() {
        List<String> violations = incidents.stream()
                .filter(line -> !line.startsWith(CpuShortage.EXCUSE))
                .toList();
        return violations.isEmpty() && !incidents.isEmpty()
                ? new Verdict.Undecided(incidents.get(0))
                : Verdict.of(violations);
    }

    private List<Judgement> judgeProgress(List<Observation> recorded) {
        List<Observation> observed = Observation.bridged(recorded, this::starvedObserver);
        List<Delay> waits = AnswerCheck.delays(observed, queues);
        Verdict unobserved = new Verdict.Undecided("no healthy majority was observed under load");
        String bound = "within " + Delay.BOUND.toSeconds() + " s";
        return List.of(
                new Judgement(
                        "While a majority was healthy, requests were answered " + bound,
                        waits.isEmpty() ? unobserved : Delay.verdict(waits, shortages)),
                new Judgement(
                        "Each /readyz said " + bound + " whether its node made progress",
                        waits.isEmpty() ? unobserved : Delay.verdict(ReadinessCheck.delays(observed), shortages)));
    }

    /** Such a gap must not cut a long delay into two that pass. Beside a second cluster, the observer rests on purpose. */
    private boolean starvedObserver(long from, long to) {
        return CpuShortage.nanosWithin(shortages, from, to) > (to - from) / 2
                && strikes.stream()
                        .filter(fault -> fault.kind().usesSecondCluster())
                        .noneMatch(fault -> fault.begun() < to && from < fault.healed());
    }
}
