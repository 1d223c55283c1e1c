package org.ftqueue.shell.command.queue;

import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueDetails;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A value of {@code queue items --state}: a state of items, or those delayed items that have a failure. */
enum ListedState {
    READY,
    LEASED,
    DELAYED,
    RETRYING,
    DEAD,
    DONE;

    /** Returns it as it is typed. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the filter that passes these items. */
    ItemFilter filter() {
        return this == RETRYING ? ItemFilter.ALL.retrying() : ItemFilter.ALL.in(ItemState.valueOf(name()));
    }

    /** Returns how many such items a queue has at most. */
    long mostIn(QueueDetails queue) {
        return switch (this) {
            case READY -> queue.summary().size();
            case LEASED -> queue.leased();
            case DELAYED, RETRYING -> queue.delayed();
            case DEAD -> queue.dead();
            case DONE -> queue.outcomes().done();
        };
    }

    /** Reads the value of the option, in any case. */
    static final class Word implements ITypeConverter<ListedState> {
        @Override
        public ListedState convert(String word) {
            return Stream.of(values())
                    .filter(state -> state.word().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + word + "' is not a state; use ready, leased, delayed, retrying, dead or done"));
        }
    }
}
