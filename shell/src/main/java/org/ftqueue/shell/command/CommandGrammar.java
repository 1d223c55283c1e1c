package org.ftqueue.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.repl.Grammar;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The grammar of {@code ftq}. It looks at the classes of the commands, because building a second tree would slow down each script. */
public class CommandGrammar implements Grammar {
    private final Map<Class<?>, CommandSpec> specs = new ConcurrentHashMap<>();

    @Override
    public boolean isCommand(String word) {
        return CommandTree.topLevel(word).isPresent();
    }

    @Override
    public List<Named> commands(List<String> words) {
        List<Named> commands = new ArrayList<>();
        Map<String, Class<?>> subcommands = Map.of();
        for (int at = 0; at < words.size(); at++) {
            String word = words.get(at);
            Class<?> type = subcommands.containsKey(word)
                    ? subcommands.get(word)
                    : CommandTree.topLevel(word).orElse(null);
            if (type == null) {
                continue;
            }
            subcommands = CommandTree.subcommands(type);
            if (subcommands.isEmpty()) {
                commands.add(new Named(type, at + 1));
                if (!Trait.RunsCommand.class.isAssignableFrom(commands.get(0).type())) {
                    break;
                }
            }
        }
        return commands;
    }

    @Override
    public Optional<OptionSpec> option(Named command, String name) {
        return Stream.of(command.type(), GlobalOptions.class)
                .map(type -> specs.computeIfAbsent(type, CommandSpec::forAnnotatedObject))
                .flatMap(spec -> Stream.ofNullable(spec.optionsMap().get(name)))
                .findFirst();
    }
}
