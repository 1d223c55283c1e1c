package org.ftqueue.it.check.work;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.check.OrderCheck;
import org.ftqueue.it.check.Verdict;

/** What is claimed of work queues, each claim with a check of its own. */
public final class WorkChecks {
    private static final int MOST_REASONS = 10;

    private WorkChecks() {}

    /**
     * Each claim, and whether it held. The claims about deletions, retries, pauses, ids, groups and limits are left out if the history has none.
     *
     * @param history must end with queues of which everything was taken, and which were purged then
     */
    public static Map<String, Verdict> verdicts(WorkHistory history) {
        return verdicts(history, true);
    }

    /** As {@link #verdicts(WorkHistory)}, for a history in which only the later dead letters have held their groups. */
    public static Map<String, Verdict> verdictsOfUpgrade(WorkHistory history) {
        return verdicts(history, false);
    }

    private static Map<String, Verdict> verdicts(WorkHistory history, boolean groupsAreHeld) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        List<String> order = OrderCheck.violations(history.inOrderOfPosition());
        verdicts.put("Work was done in one order, which clients could see", of(order));
        if (!order.isEmpty()) {
            // What is read in a wrong order would only add noise.
            return verdicts;
        }
        Leases leases = new Leases(history);
        Outages outages = new Outages(history);
        Records records = new Records(history, groupsAreHeld);
        Pauses pauses = new Pauses(history);
        Paces paces = new Paces(history);
        Verdict items = ItemsCheck.verdict(history, leases, records);
        verdicts.put("No item was acknowledged twice", of(AcknowledgedOnceCheck.violations(history, leases, records)));
        verdicts.put("At most one lease of an item was good", of(OneLeaseCheck.violations(history)));
        verdicts.put(
                "No lease and no delay ended early",
                of(LeaseLengthCheck.violations(history, leases, records, outages)));
        verdicts.put(
                "Ready items came in their order",
                of(ReadyOrderCheck.violations(history, leases, records, pauses, paces)));
        verdicts.put("Every item was acknowledged, popped, deleted or purged in the end", items);
        verdicts.put(
                "Repeated and late settlements changed nothing",
                of(SettlementCheck.violations(history, leases, paces)));
        verdicts.put(
                "Items of dead workers were ready again in time",
                of(ReadyAgainCheck.violations(history, leases, records, pauses, paces, outages)));
        verdicts.put(
                "Each transaction was seen whole or not at all",
                items instanceof Verdict.Undecided ? items : of(TransactionCheck.violations(history, leases, records)));
        if (history.events().stream().anyMatch(event -> !records.deleted(event).isEmpty())) {
            verdicts.put("No deleted item came again", of(DeletedCheck.violations(history, leases, records)));
        }
        if (history.events().stream().anyMatch(event -> !records.returned(event).isEmpty())) {
            verdicts.put("Each retried dead letter came once", of(RetriedCheck.violations(history, records)));
        }
        if (!pauses.isEmpty()) {
            verdicts.put("No paused queue delivered an item", of(PausedCheck.violations(history, pauses)));
        }
        if (!records.isEmpty()) {
            verdicts.put("No id was given twice, and each item kept its id", of(IdCheck.violations(history)));
        }
        if (records.hasGroups()) {
            verdicts.put(
                    "No two items of a group were leased at once",
                    of(GroupLeaseCheck.violations(history, leases, records)));
            verdicts.put(
                    "Each group came in its order, also after a retry",
                    of(GroupOrderCheck.violations(history, leases, records)));
        }
        if (!paces.isEmpty()) {
            verdicts.put(
                    "No queue delivered more than its rate and one burst", of(RateCheck.violations(history, paces)));
            verdicts.put(
                    "No queue had more leased items than its limit",
                    of(MaxLeasedCheck.violations(history, leases, records, paces)));
        }
        return verdicts;
    }

    private static Verdict of(List<String> violations) {
        return Verdict.of(violations.subList(0, Math.min(violations.size(), MOST_REASONS)));
    }
}
