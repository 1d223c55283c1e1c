package org.ftqueue.shell.load;

import java.util.Optional;

/**
 * What became of the items of a load.
 *
 * @param confirmed   pushes that the cluster has confirmed
 * @param rejected    pushes that certainly changed nothing
 * @param unknown     pushes with an unknown outcome
 * @param consumed    items whose acknowledgement was confirmed, or has an unknown outcome
 * @param redelivered items that were delivered more than once
 * @param wrong       items for which the cluster has broken a promise
 * @param firstWrong  a sentence on the wrong item with the lowest number; empty if no item is wrong
 */
public record Verdict(
        long confirmed,
        long rejected,
        long unknown,
        long consumed,
        long redelivered,
        long wrong,
        Optional<String> firstWrong) {

    /** Returns the line for a load that has wrong items; empty if it has none. */
    public Optional<String> violation() {
        return firstWrong.map(first -> wrong == 1 ? first : first + "; " + wrong + " items are wrong in all");
    }
}
