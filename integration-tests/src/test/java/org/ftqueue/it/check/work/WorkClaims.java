package org.ftqueue.it.check.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ftqueue.it.check.Verdict;

/** Asserts which claims hold for a history that is written with times in milliseconds. */
final class WorkClaims {
    private WorkClaims() {}

    private static Map<String, Verdict> broken(String history) {
        WorkHistory millis = WorkHistoryText.read(history.replaceAll("(\\d+)\\.\\.(\\d+)", "$1000000..$2000000")
                .replaceAll("(\\d+)\\.\\. ", "$1000000.. "));
        return WorkChecks.verdicts(millis).entrySet().stream()
                .filter(entry -> !(entry.getValue() instanceof Verdict.Passed))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static void assertHolds(String history) {
        assertThat(broken(history)).isEmpty();
    }

    /**
     * Asserts that the claim is broken for this reason, and that all others hold.
     *
     * @param also other claims that cannot hold then
     */
    static void assertBroken(String claim, String reason, String history, String... also) {
        Map<String, Verdict> broken = broken(history);
        assertThat(broken.getOrDefault(claim, new Verdict.Passed()).toString()).contains(reason);
        broken.keySet().removeAll(List.of(also));
        assertThat(broken).containsOnlyKeys(claim);
    }
}
