package org.ftqueue.it.mutant;

import java.util.regex.Pattern;
import org.ftqueue.it.campaign.Recorded;

/**
 * The violation that catches a mutant. Another violation, another crash or an undecided claim does not.
 *
 * @param claim  how the broken claim begins
 * @param reason a regular expression that is found in a line of that claim's reasons
 */
public record Symptom(String claim, String reason) {
    /** Later entries take the positions of a lost one, or miss its effect. */
    private static final String LOST_ENTRY = "^(one position for two operations|real time|client order|replay|lost): ";

    /** For a claim that can be broken in only one way. */
    private static final String ONLY_RULE = ".";

    /** Returns the symptom of a mutant. */
    public static Symptom of(Mutant mutant) {
        return switch (mutant) {
            case ACKNOWLEDGES_EARLY -> new Symptom(Recorded.QUEUES_CLAIM, LOST_ENTRY);
            case ACKNOWLEDGES_UNWRITTEN ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "it acknowledged entry .* for a log that ends at");
            case SKIPS_THE_DISK ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "the log ends before entry .* but this node had applied");
            case READS_LOCALLY ->
                new Symptom(Recorded.QUEUES_CLAIM, "^(real time|one position for two operations): .* (top|size|id) ");
            case FORGETS_SESSIONS, OWN_TIME ->
                new Symptom(Recorded.REPLICAS_CLAIM, "^replicas: digests at entry .* differ");
            case EXECUTES_AGAIN -> new Symptom(Recorded.QUEUES_CLAIM, "^replay: .* must answer");
            case ANSWERS_ANOTHER -> new Symptom(Recorded.QUEUES_CLAIM, "^one position for two operations");
            case NO_ORDER -> new Symptom(Recorded.QUEUES_CLAIM, "^replay: \\S+ pop .* must answer \\[");
            case FORGETS_MAIL -> new Symptom(Recorded.CHAT_CLAIM, "^lost: .* was never shown");
            case FORGETS_LEASES, COUNTS_OUTAGES -> new Symptom("No lease and no delay", "^too early");
            case TAKES_LATE_ACKS -> new Symptom("At most one lease", "was applied, but the item was given to");
            case COUNTS_ONE_DELIVERY -> new Symptom("At most one lease", "as delivery 1 and 1");
            case HALVES_TRANSACTIONS -> new Symptom("Each transaction", "^half a transaction");
            case LOSES_QUIET_TIME ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "a key that had expired before the leader change");
            case TRUSTS_OWN_CLOCK ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "^wrong-clock: .*(ready hours early|a push has the time)");
            case FORGETS_DELETIONS -> new Symptom("No deleted item", "^deleted and");
            case RETRIES_A_COPY -> new Symptom("Each retried dead letter", "^(still a dead letter|came twice)");
            case FORGETS_PAUSES, DELIVERS_IN_A_PAUSE -> new Symptom("No paused queue", "^delivered while paused");
            case REPEATS_IDS -> new Symptom("No id was given twice", "^id (given twice|changed)");
            case FIRES_TWICE -> new Symptom(Recorded.INCIDENTS_CLAIM, "^a schedule fired twice");
            case LEASES_TWO_OF_A_GROUP -> new Symptom("No two items of a group", "^two of group");
            case SKIPS_DEAD_LETTERS, RETRIES_OUT_OF_ORDER -> new Symptom("Each group came", "out of order");
            case RESTARTS_RATES -> new Symptom("No queue delivered more", ONLY_RULE);
            case FORGETS_FAILED_MEMBERS -> new Symptom("Each batch", "failed=[1-9].*failed=0");
            case MISSES_UNIQUE_KEYS -> new Symptom("Each unique key", "^a second job waits");
            case KEEPS_LATE_RESULTS -> new Symptom("Each result", "^the result of a lost lease was accepted");
            case KEEPS_STALE_CHECKPOINTS ->
                new Symptom("Each checkpoint", "^the checkpoint of a lost lease was accepted");
            case PUSHES_WITHOUT_CHECKPOINT -> new Symptom("Each checkpoint", "has saved a:");
            case KEEPS_CALLS_AT_CHECKPOINTS -> new Symptom("Each call", "remembers no such call");
            case REPAIRS_ANY_FAILURE -> new Symptom("Each repair", "was seen as");
            case FINISHES_CANCELLED_JOBS -> new Symptom("No job was both", "^cancelled job \\d+ was acknowledged");
            case EXCEEDS_TENANT_LEASES -> new Symptom("Each tenant stayed", "got more than \\d+ leases");
            case FAVOURS_SLOW_TENANTS -> new Symptom("Each tenant got", "which had fewer leases");
            case DELETES_LISTED_CHUNKS ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "^queue 'standing.* valid copy of chunk");
            case TRUSTS_CHUNKS -> new Symptom(Recorded.INCIDENTS_CLAIM, "^queue 'standing.* they differ at byte");
            case SWAPS_IN_ONE_STEP -> new Symptom(Recorded.INCIDENTS_CLAIM, "changes more than one member");
            case TRUSTS_HEARTBEATS ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "the removal of .* (was accepted|stopped the cluster)");
            case DROPS_APPLIED_ENTRIES ->
                new Symptom(Recorded.INCIDENTS_CLAIM, "follows a leader that lacks items which it had applied");
            case LEADS_ON_HUNG_DISK, HURRIES_ELECTIONS, STAYS_CANDIDATE ->
                new Symptom("While a majority was healthy", "no push was acknowledged|had no answer");
            case REFUSES_EMPTY_VOTE -> new Symptom(Recorded.INCIDENTS_CLAIM, "raft-meta.*neither a term nor a vote");
        };
    }

    /** Returns whether this violation is among the verdicts that a run has printed. */
    public boolean isIn(String output) {
        Pattern pattern = Pattern.compile(reason);
        return output.lines()
                .dropWhile(line -> !line.startsWith("BROKEN    " + claim))
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .anyMatch(line -> pattern.matcher(line.strip()).find());
    }
}
