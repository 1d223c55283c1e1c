package org.ftqueue.internal.wire.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;

/** Says what a change of settings does to the items that a queue has, in the same words for each client. Thread-safe. */
public record SettingEffects(QueueDetails before, Configure change) {

    /** Returns a phrase for each value that changes, such as {@code rate from 1/s to 100/s}. */
    public List<String> differences() {
        SettingValues old = shown(before.options(), before.settings());
        SettingValues changed =
                shown(change.optionsAfter(before.options()), after()).differingFrom(old);
        return SettingTable.rows().stream()
                .filter(changed::has)
                .map(row -> row.title() + " from " + old.text(row) + " to " + changed.text(row))
                .toList();
    }

    private SettingValues shown(QueueOptions options, QueueSettings settings) {
        return SettingTable.values(new QueueOptions(options.maxDeliveries(), options.deadLettersOf(label())), settings);
    }

    /** Returns a sentence for each kind of item that the change leaves behind, drops or rejects. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        Optional<Label> former = before.options().deadLettersOf(label());
        Optional<Label> next = change.optionsAfter(before.options()).deadLettersOf(label());
        if (before.dead() > 0 && former.isPresent() && !former.equals(next)) {
            warnings.add("the earlier dead letters of queue '" + label() + "' (" + before.dead() + ") stay in queue '"
                    + former.get() + "', and no longer count as its failures; to list them: ftq "
                    + ShellWord.line(List.of("queue", "items", former.get().toString())));
        }
        if (endsStrictOrder()
                && before.dead() > 0
                && former.isPresent()
                && !former.get().equals(label())) {
            warnings.add("any SQS messages among the dead letters of queue '" + label()
                    + "' are retried without their tenant, unless their queue is fair too: ftq "
                    + ShellWord.line(List.of("queue", "set", former.get().toString(), "--fair", "on")));
        }
        if (freesHeldGroups()) {
            warnings.add("the held groups of queue '" + label() + "' (" + before.heldGroups()
                    + ") go on without their dead letters; a later retry joins the end of its group");
        }
        QueueSettings after = after();
        if (dropsResults()) {
            long millis = after.keepDoneMillis();
            warnings.add("queue '" + label() + "' drops its done items ("
                    + before.outcomes().done() + ") and their results"
                    + (millis == 0 ? "" : " once they are older than " + Durations.format(Duration.ofMillis(millis))));
        }
        if (isExceeded(before.settings().maxItems(), after.maxItems(), items())
                || isExceeded(
                        before.settings().maxBytes(),
                        after.maxBytes(),
                        before.summary().bytes())) {
            warnings.add("queue '" + label()
                    + "' holds more than its new limit; it keeps its items, and rejects pushes until it has shrunk");
        }
        return warnings;
    }

    private static boolean isExceeded(long oldLimit, long limit, long held) {
        return limit != oldLimit && limit > 0 && held > limit;
    }

    /** Returns whether done items that are kept now will be deleted earlier. */
    public boolean dropsResults() {
        long former = before.settings().keepDoneMillis();
        long keptMillis = former == 0 ? QueueCommand.AcknowledgeAndKeep.KEPT_MILLIS : former;
        return before.outcomes().done() > 0 && change.keepDoneMillis().orElse(keptMillis) < keptMillis;
    }

    /** Returns whether the queue becomes fair, so that items of one group can run at the same time. */
    public boolean endsStrictOrder() {
        return !before.settings().fairness().fair() && after().fairness().fair();
    }

    /** Returns whether groups that wait for dead letters go on without them. */
    public boolean freesHeldGroups() {
        return before.heldGroups() > 0 && (after().skipDead() || endsStrictOrder());
    }

    /** Returns whether the queue stops being fair, which removes the overrides and pauses of its groups. */
    public boolean endsFairness() {
        return before.settings().fairness().fair() && !after().fairness().fair();
    }

    /** Returns the number of ready, leased and delayed items. */
    public long items() {
        return before.summary().size() + before.leased() + before.delayed();
    }

    private QueueSettings after() {
        return change.appliedTo(before.settings());
    }

    private Label label() {
        return before.summary().label();
    }
}
