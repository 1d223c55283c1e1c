package org.ftqueue.shell.command.queue;

import org.ftqueue.view.ListedState;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --state}. */
final class StateWord implements ITypeConverter<ListedState> {
    @Override
    public ListedState convert(String word) {
        try {
            return ListedState.parse(word);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }
}
