package org.ftqueue.statemachine.queue;

import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.SetGroup;
import org.ftqueue.api.QueueCommand.UnsetGroup;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.statemachine.queue.items.Unconverted;

/** What the {@link QueueModel} does for the settings of queues, and for the overrides and the list of groups. */
record ModelSettings(ModelState state) {
    Expected configure(ModelQueue queue, Configure change) {
        if (change.keepDoneMillis().orElse(0) > 0 && state.dayMillis == 0) {
            return Expected.refusal(Reason.NOT_YET);
        }
        Optional<Reason> refusal = configure(queue, change.fairness());
        if (refusal.isPresent()) {
            return Expected.refusal(refusal.get());
        }
        QueueSettings old = queue.settings;
        queue.options = change.options().orElse(queue.options);
        change.singleOptions()
                .maxDeliveries()
                .ifPresent(most -> queue.options = new QueueOptions(most, queue.options.deadLetters()));
        change.singleOptions()
                .deadLetters()
                .ifPresent(label -> queue.options = new QueueOptions(
                        queue.options.maxDeliveries(),
                        label.isEmpty() ? Optional.empty() : Optional.of(Label.of(label))));
        queue.settings = new QueueSettings(
                old.paused(),
                change.dropExpired().orElse(old.dropExpired()),
                change.maxItems().orElse(old.maxItems()),
                change.maxBytes().orElse(old.maxBytes()),
                change.rate().orElse(old.rate()),
                change.maxLeased().orElse(old.maxLeased()),
                change.keepDoneMillis().orElse(old.keepDoneMillis()),
                old.fairness(),
                change.skipDead().orElse(old.skipDead()));
        queue.done.expire(change.keepDoneMillis().orElse(queue.keptMillis()), state.nowMillis());
        queue.fill(state.nowNanos);
        queue.tokenNanos = queue.settings.rate().limits()
                ? Math.max(queue.tokenNanos, -queue.spacingNanos())
                : ModelQueue.BUCKET_NANOS;
        return Expected.reply(new byte[0]);
    }

    Expected setPaused(ModelQueue queue, boolean paused) {
        boolean changes = queue.settings.paused() != paused;
        queue.settings = queue.settings.withPaused(paused);
        return Expected.number(changes ? 1 : 0);
    }

    /** Changes the settings of the queue, unless it returns the reason of a rejection. */
    private Optional<Reason> configure(ModelQueue queue, Fairness.Change change) {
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
            if (!fair || !state.level.isAtLeast(Level.SIXTH)) {
                return Optional.of(Reason.QUEUE_NOT_EMPTY);
            }
            queue.turns.unconverted = new Unconverted(0, queue.pushed);
        }
        queue.settings = queue.settings.withFairness(wanted);
        if (!fair) {
            queue.turns.overrides.clear();
            queue.turns.paused.clear();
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
