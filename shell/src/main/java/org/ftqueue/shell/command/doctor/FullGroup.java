package org.ftqueue.shell.command.doctor;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;

/** The largest group of a fair queue, which is at or near the limit on its items. */
record FullGroup(Label queue, GroupInfo group, long maxItems) {
    /** A push of many items is refused before its group is at the limit. The alert has the same threshold. */
    private static final double NEARLY = 0.9;

    /** Returns whether the queue has enough items for such a group. */
    static boolean canBeIn(QueueDetails queue) {
        long most = queue.settings().fairness().groupMaxItems();
        return most > 0 && queue.summary().size() + queue.leased() + queue.delayed() >= NEARLY * most;
    }

    /** Returns empty if the queue has none, is gone, or the caller may not list its groups. Blocks. */
    static Optional<FullGroup> of(QueueDetails queue, FtqClient client) {
        long most = queue.settings().fairness().groupMaxItems();
        Label label = queue.summary().label();
        try {
            return client.groups(QueueRef.of(label)).largest(1).join().groups().stream()
                    .filter(group -> group.items() >= NEARLY * most)
                    .map(group -> new FullGroup(label, group, most))
                    .findFirst();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns one line. The name follows the colon, where {@link Report#withoutLabels} cuts it off. */
    String finding() {
        return "its largest group has " + group.items() + " of at most " + maxItems + " items: "
                + group.group().map(name -> "'" + name + "'").orElse("the unnamed group");
    }
}
