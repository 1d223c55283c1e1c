package org.ftqueue.ordering.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.Claim.Purpose;
import org.junit.jupiter.api.Test;

/** The rules in {@code docs/reference/reserves.md} are those of {@link Threshold} and {@link Reserve}. */
class FullClusterPageTest {
    private static final Path PAGE = Path.of("docs/reference/reserves.md");
    private static final String BEGIN = "<!-- %s: written by FullClusterPageTest -->\n";
    private static final String END = "<!-- end of %s -->\n";
    private static final String REWRITE = "mvn -pl ratis-node -am test -Dtest=FullClusterPageTest -Dftq.write=true";
    private static final int RESERVE_BYTES = 64;
    private static final int SCREEN_LINES = 40;

    private record Rule(String stops, String onDisk, String inHeap) {
        @Override
        public String toString() {
            return "| " + stops + " | " + onDisk + " | " + inHeap + " |\n";
        }
    }

    private static String reserveTable() {
        List<Rule> rules = List.of(
                probed("pushes, new batches and schedules, and the runs of schedules", Purpose.DATA),
                probed("storing failure reasons, worker names and [results](../jobs/results.md)", Purpose.TEXT),
                everywhere("pushes of the small groups of a fair queue", Threshold.SMALL_GROUPS),
                probed("new queues", Purpose.NEW_QUEUE),
                everywhere("leases beyond [the window](#failing-workers)", Threshold.UNPACED_LEASES),
                new Rule(
                        "[searches behind blocked groups](../internals/decisions/0020-groups-and-pace.md#drawbacks)",
                        "when no spill fits",
                        fraction(Threshold.SEARCHES)),
                probed("moves and retries; a worker's pushes that are longer than its job", Purpose.REWRITE),
                probed("a worker's pushes with a key, a delay or a time to live", Purpose.RESULT_RECORDS),
                everywhere("pushes, new batches and schedules of small queues too", Threshold.SMALL_QUEUES),
                probed("deleting items that were never leased and have no delay or time to live", Purpose.GAPS),
                probed("leasing such items, in any queue", Purpose.FIRST_LEASES),
                probed("[checkpoints that grow](#long-jobs), unless they are small", Purpose.FINISHING));
        return "| what stops in large queues | at this part of the disk's reserve | of the heap's |\n|---|---|---|\n"
                + rules.stream().map(Rule::toString).collect(Collectors.joining());
    }

    private static Rule everywhere(String stops, Threshold part) {
        return new Rule(stops, fraction(part), fraction(part));
    }

    private static Rule probed(String stops, Purpose purpose) {
        return new Rule(
                stops, refusedFrom(Reserve.Resource.DISK, purpose), refusedFrom(Reserve.Resource.HEAP, purpose));
    }

    private static String refusedFrom(Reserve.Resource resource, Purpose purpose) {
        for (int used = 0; used <= 2 * RESERVE_BYTES; used++) {
            if (!new Reserve(resource, used, RESERVE_BYTES, "").allows(Claim.withoutQueue(purpose))) {
                int divisor = Integer.lowestOneBit(used | RESERVE_BYTES);
                return fraction(used / divisor, RESERVE_BYTES / divisor);
            }
        }
        return "never";
    }

    private static String fraction(Threshold part) {
        return fraction(part.numerator, part.denominator);
    }

    private static String fraction(int numerator, int denominator) {
        return numerator == 0 ? "at once" : numerator == denominator ? "all" : numerator + "/" + denominator;
    }

    private static String diskTable() {
        return """
                | free space, as a part of `keepFreeMebibytes` | a leader | a follower |
                |---|---|---|
                | below %s | asks another node to lead, and serves consumers meanwhile | refuses entries, unless the others have committed nothing without it for a second |
                | below %s | accepts only purge, destroy and the removal of batches and schedules; evicts done items | |
                | below %s | rejects all requests | refuses all entries, and stops compacting its chunk files |
                | below %s | | refuses a snapshot of the leader |
                | below %s | does not start | does not start |
                """.formatted(
                        fraction(Threshold.LEADING),
                        fraction(Threshold.CONSUMERS),
                        fraction(Threshold.ENTRIES),
                        fraction(Threshold.SNAPSHOT_INSTALLS),
                        fraction(Threshold.STARTS));
    }

    @Test
    void theTablesAreThoseOfTheCode() throws IOException {
        String page = Files.readString(PAGE);
        String right = withTable(withTable(page, "reserve", reserveTable()), "disk", diskTable());
        if (Boolean.getBoolean("ftq.write")) {
            Files.writeString(PAGE, right);
        } else {
            assertThat(page).as("'%s' writes the tables", REWRITE).isEqualTo(right);
        }
    }

    @Test
    void theRulesFitOnOneScreen() throws IOException {
        String page = Files.readString(PAGE);
        int begin = page.indexOf("# Limits and reserves\n");
        String rules = page.substring(begin, page.indexOf("\n#", begin));

        assertThat(rules.lines().filter(line -> !line.startsWith("<!--"))).hasSizeLessThanOrEqualTo(SCREEN_LINES);
        assertThat(rules).contains("| " + fraction(Threshold.HEAP_RESERVE) + " of the heap |");
    }

    private static String withTable(String page, String title, String table) {
        String before = BEGIN.formatted(title);
        assertThat(page).containsSubsequence(before, END.formatted(title));
        return page.substring(0, page.indexOf(before) + before.length()) + "\n" + table + "\n"
                + page.substring(page.indexOf(END.formatted(title)));
    }
}
