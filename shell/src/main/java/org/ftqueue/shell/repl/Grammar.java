package org.ftqueue.shell.repl;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;

/** Tells the reader of a line what its commands declare. It accepts statements with mistakes, and runs nothing. Thread-safe. */
public interface Grammar {
    /**
     * A command that a statement names.
     *
     * @param end the index of the first word after its name
     */
    record Named(Class<?> type, int end) {
        boolean is(Class<?> trait) {
            return trait.isAssignableFrom(type);
        }
    }

    /** Returns whether a command can begin with this word. */
    boolean isCommand(String word);

    /** Returns the command that the words name, and then those that it may run. Returns none if no word is a command. */
    List<Named> commands(List<String> words);

    /** Returns the option of the command, or the global option, that has this name. */
    Optional<OptionSpec> option(Named command, String name);
}
