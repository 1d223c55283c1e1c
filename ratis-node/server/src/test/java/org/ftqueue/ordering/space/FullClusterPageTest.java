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
    private static final Path PAGE = Path.of("../docs/reference/reserves.md");
    private static final String BEGIN = "<!-- %s: written by FullClusterPageTest -->\n";
    private static final String END = "<!-- end of %s -->\n";
    private static final String REWRITE =
            "mvn -pl ratis-node/server -am test -Dtest=FullClusterPageTest -Dftq.write=true";
    private static final int RESERVE_BYTES = 64;

    private record Rule(String stops, String onDisk, String inHeap) {
        @Override
        public String toString() {
            return "| " + stops + " | " + onDisk + " | " + inHeap + " |\n";
        }
    }

    private static String reserveTable() {
        List<Rule> rules = List.of(
                probed("pushes, new batches, new schedules, and the jobs of schedules", Purpose.DATA),
                probed("storing failure reasons, worker names and [results](../jobs/results.md)", Purpose.TEXT),
                everywhere("pushes of the small tenants of a fair queue", Threshold.SMALL_GROUPS),
                probed("creating queues", Purpose.NEW_QUEUE),
                everywhere("delivering [faster than jobs succeed](#failing-workers)", Threshold.UNPACED_LEASES),
                new Rule(
                        "[reaching jobs far behind a blocked group](../internals/decisions/0020-groups-and-pace.md#drawbacks)",
                        "when no more jobs fit on the disk",
                        fraction(Threshold.SEARCHES)),
                probed("moving and retrying jobs; a job's pushes that are larger than the job", Purpose.REWRITE),
                probed("a job's pushes with a key, a delay or a time to live", Purpose.RESULT_RECORDS),
                everywhere("pushes, new batches and schedules of small queues too", Threshold.SMALL_QUEUES),
                probed("deleting jobs that were never leased and have no delay or time to live", Purpose.GAPS),
                probed("delivering such jobs, in any queue", Purpose.FIRST_LEASES),
                probed("[checkpoints that grow](#long-jobs), unless they are small", Purpose.FINISHING));
        return "| what stops in large queues | used part of the disk's reserve | of the heap's |\n|---|---|---|\n"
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
        return numerator == 0 ? "at the limit" : numerator == denominator ? "all" : numerator + "/" + denominator;
    }

    private static String diskTable() {
        return """
                | free space, as a part of `keepFreeMebibytes` | the leader | a follower |
                |---|---|---|
                | below %s | asks another node to lead, and serves consumers meanwhile | refuses log entries, unless the other nodes have been unable to commit without it for a second |
                | below %s | accepts only purge, destroy and the removal of batches and schedules; evicts done jobs | |
                | below %s | rejects all requests | refuses all log entries, and stops compacting its chunk files |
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
    void theReserveOfTheHeapIsThatOfTheCode() throws IOException {
        assertThat(Files.readString(PAGE)).contains("| " + fraction(Threshold.HEAP_RESERVE) + " of the heap |");
    }

    private static String withTable(String page, String title, String table) {
        String before = BEGIN.formatted(title);
        assertThat(page).containsSubsequence(before, END.formatted(title));
        return page.substring(0, page.indexOf(before) + before.length()) + "\n" + table + "\n"
                + page.substring(page.indexOf(END.formatted(title)));
    }
}
