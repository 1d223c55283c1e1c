package org.ftqueue.it.check.job;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.work.WorkEvent;

/**
 * One claim about jobs. It sees each event and each delivery before the model does. It also counts its cases: the situations in which a
 * wrong cluster would have been noticed.
 */
abstract class Claim {
    final JobModel model;
    private final String text;
    private final Map<String, Integer> cases = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();

    /** @param required the cases without which the claim is undecided, each as a noun in the plural */
    Claim(JobModel model, String text, String... required) {
        this.model = model;
        this.text = text;
        Stream.of(required).forEach(name -> cases.put(name, 0));
    }

    /** Judges an event that has a position, whether it was applied or rejected. */
    abstract void answered(WorkEvent event);

    /** Judges one delivery of a take. The model has applied the earlier ones. */
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {}

    final void count(String name) {
        cases.merge(name, 1, Integer::sum);
    }

    final void violated(String reason) {
        violations.add(reason);
    }

    final void violated(WorkEvent event, String reason) {
        violated(reason + ": " + event);
    }

    final boolean isViolated() {
        return !violations.isEmpty();
    }

    /** @param unfinished why the history was not replayed to its end */
    final JobChecks.Finding finding(Optional<String> unfinished) {
        List<String> missing = cases.entrySet().stream()
                .filter(each -> each.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
        Verdict verdict = Verdict.of(violations);
        if (!isViolated() && (unfinished.isPresent() || !missing.isEmpty())) {
            verdict = new Verdict.Undecided(unfinished.orElse("the run had no " + String.join(", and no ", missing)));
        }
        return new JobChecks.Finding(text, verdict, Collections.unmodifiableMap(cases));
    }
}
