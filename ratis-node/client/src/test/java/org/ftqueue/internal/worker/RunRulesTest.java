package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.worker.RunRules.Cause;
import org.ftqueue.internal.worker.RunRules.Phase;
import org.junit.jupiter.api.Test;

class RunRulesTest {
    private static List<String[]> rows(int columns) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/run-rules.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" *\\| *", -1))
                .filter(row -> row.length == columns)
                .toList();
    }

    @Test
    void eachCaseGetsItsDecision() throws IOException {
        assertThat(rows(4)).extracting(row -> Cause.valueOf(row[0])).contains(Cause.values());
        for (String[] row : rows(4)) {
            Map<String, Integer> state =
                    new HashMap<>(Map.of("counted", 1, "uncounted", 0, "backoff", 2_000, "waited", 0, "run", 0));
            Stream.of(row[2].split(" "))
                    .map(word -> (word + "=1").split("="))
                    .forEach(pair -> state.put(pair[0], Integer.valueOf(pair[1])));
            var job = new RunRules.Deliveries(
                    state.get("counted"),
                    state.get("uncounted"),
                    count -> (long) count * state.get("backoff"),
                    state.containsKey("asked") ? OptionalLong.of(state.get("asked")) : OptionalLong.empty(),
                    state.containsKey("excused"));
            var wait = new RunRules.Wait(state.get("waited"), state.get("run"), state.containsKey("futile"));
            var decision = RunRules.decide(Cause.valueOf(row[0]), Phase.valueOf(row[1]), job, wait);
            assertThat(decision.action() + " " + decision.delayMillis())
                    .as(String.join(" | ", row))
                    .isEqualTo(row[3]);
        }
    }

    @Test
    void expiredLeasesLimitTheJobsOfTheProcess() throws IOException {
        assertThat(rows(5)).isNotEmpty().allSatisfy(row -> {
            var expired = new ExpiredLeases(Integer.parseInt(row[1]), row[2].equals("yes"));
            int most = RunRules.mostJobs(Integer.parseInt(row[0]), expired);
            assertThat(List.of("" + most, most == 0 ? "" : "" + RunRules.limitMillis(expired.count())))
                    .containsExactly(row[3], row[4]);
        });
    }

    @Test
    void eachRefusalGetsItsCause() throws IOException {
        QueueCommand request = new QueueCommand.Acknowledge(new Lease(1, 1, 1));
        assertThat(rows(3)).isNotEmpty().allSatisfy(row -> {
            var refusal = new Outcome.Rejected(Optional.empty(), Reason.valueOf(row[0]), "no");
            assertThat(Stream.of(false, true)
                            .map(checkpoint -> RunEvent.of(refusal, request, checkpoint, false)
                                    .cause()
                                    .name()))
                    .containsExactly(row[1], row[2]);
        });
    }

    @Test
    void theManualHasTheSameActions() throws IOException {
        Set<String> shown = new HashSet<>();
        for (String line : Files.readAllLines(Path.of("../docs/reference/workers.md"))) {
            String[] cells = line.split("\\|");
            if (line.startsWith("| **")) {
                String cause = bold(cells[1]).findFirst().orElseThrow();
                bold(cells[2]).forEach(action -> shown.add(cause + " works " + action));
                bold(cells[4]).forEach(action -> shown.add(cause + " stops " + action));
            }
        }
        assertThat(shown)
                .hasSameElementsAs(rows(4).stream()
                        .map(row -> row[0] + (row[1].equals("WORKING") ? " works " : " stops ") + row[3].split(" ")[0])
                        .toList());
    }

    private static Stream<String> bold(String cell) {
        return Pattern.compile("\\*\\*(.+?)\\*\\*")
                .matcher(cell)
                .results()
                .map(found -> found.group(1).toUpperCase(Locale.ROOT).replace(' ', '_'));
    }

    @Test
    void nobodyIsBlamedForAnUnknownReason() {
        var refusal = new Outcome.Rejected(Optional.empty(), Reason.UNKNOWN, "no");
        for (boolean checkpoint : new boolean[] {false, true}) {
            RunEvent event = RunEvent.of(refusal, new QueueCommand.Acknowledge(new Lease(1, 1, 1)), checkpoint, false);
            assertThat(event.cause()).isEqualTo(RunRules.Cause.WORKER_FAULT);
            assertThat(event.blame()).isEqualTo(RemoteWork.Blame.NOBODY);
        }
    }
}
