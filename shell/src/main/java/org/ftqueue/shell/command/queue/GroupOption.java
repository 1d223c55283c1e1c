package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.invocation.Operations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --group}, on the commands that can be limited to one group. */
final class GroupOption {

    @Option(names = "--group", paramLabel = "KEY", description = "Only the jobs of exactly this group or tenant.")
    private @Nullable String key;

    /** Returns the group, if one is given. An empty key is an error, so that an unset variable never means the whole queue. */
    Optional<Label> get() {
        return Optional.ofNullable(key).map(text -> RowOptions.key("--group", text));
    }

    /** Returns the filter, limited to the group if one is given. */
    ItemFilter limit(ItemFilter filter) {
        return get().map(filter::inGroup).orElse(filter);
    }

    /** Returns words to follow "items" in a message; empty without a group. */
    String display() {
        return key == null ? "" : " of group '" + key + "'";
    }

    /** Counts the items of the group, or else of the queue, with all earlier changes. Returns empty if the cluster does not tell. */
    Optional<ItemCounts> count(QueueRef queue, Operations operations) {
        return get().map(group -> ItemCounts.ofGroup(queue, group, operations))
                .orElseGet(() -> ItemCounts.of(List.of(queue), operations::readNow));
    }
}
