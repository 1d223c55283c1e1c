package org.ftqueue.shell.repl;

import java.util.List;
import org.ftqueue.shell.command.CommandGrammar;

/** A grammar in which statements begin with these words. */
final class InventedCommands extends CommandGrammar {
    private final List<String> names;

    InventedCommands(String... names) {
        this.names = List.of(names);
    }

    @Override
    public boolean isCommand(String word) {
        return names.contains(word);
    }
}
