package org.ftqueue.statemachine.queue;

import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.SetGroup;
import org.ftqueue.api.QueueCommand.UnsetGroup;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.wire.queue.GroupCodec;

/** What the {@link QueueModel} does for the settings, the overrides and the list of groups. */
record ModelFairness(ModelState state) {
    /** Changes the settings of the queue, unless it returns the reason of a rejection. */
    Optional<Reason> configure(ModelQueue queue, Fairness.Change change) {
        boolean fair = change.fair().orElse(queue.isFair());
        Fairness old = fair ? queue.settings.fairness() : Fairness.NONE;
        Fairness wanted = new Fairness(
                fair,
                change.groupMaxLeased().orElse(old.groupMaxLeased()),
                change.groupRate().orElse(old.groupRate()),
                change.groupMaxItems().orElse(old.groupMaxItems()));
        if (!fair && !wanted.equals(Fairness.NONE)) {
            return Optional.of(Reason.MALFORMED);
        } else if (fair != queue.isFair() && !queue.items.isEmpty()) {
            return Optional.of(Reason.QUEUE_NOT_EMPTY);
        }
        queue.settings = queue.settings.withFairness(wanted);
        if (!fair) {
            queue.turns.overrides.clear();
            queue.turns.forgetPaces();
        }
        queue.turns.limitsChanged(state.nowNanos);
        return Optional.empty();
    }

    Expected set(SetGroup set) {
        return on(set.queue(), turns -> {
            GroupOverrides given = set.overrides();
            GroupOverrides old = turns.overrides.getOrDefault(set.group(), GroupOverrides.NONE);
            turns.overrides.put(
                    set.group(),
                    new GroupOverrides(
                            (given.maxLeased().isPresent() ? given : old).maxLeased(),
                            (given.rate().isPresent() ? given : old).rate(),
                            (given.priority().isPresent() ? given : old).priority()));
            turns.limitsChanged(state.nowNanos);
            return Expected.reply(new byte[0]);
        });
    }

    Expected unset(UnsetGroup unset) {
        return on(unset.queue(), turns -> {
            boolean had = turns.overrides.remove(unset.group()) != null;
            turns.limitsChanged(state.nowNanos);
            return Expected.number(had ? 1 : 0);
        });
    }

    Expected list(Query.ListGroups list) {
        return on(list.queue(), turns -> Expected.reply(GroupCodec.page(turns.list(list, state.nowNanos))));
    }

    private Expected on(QueueRef ref, Function<ModelTurns, Expected> rule) {
        ModelQueue queue = state.find(ref);
        if (queue == null || !queue.isFair()) {
            return Expected.refusal(queue == null ? Reason.NO_SUCH_QUEUE : Reason.MALFORMED);
        }
        return rule.apply(queue.turns);
    }
}
