package org.ftqueue.shell.interactive;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.OptionNames;
import org.ftqueue.shell.environment.Trait;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Which words can stand where, from the tree of commands itself: a new command is completed without a word about it
 * here. Reads the tree only as it was built, so it may be used while another thread runs commands of another tree.
 */
final class Completions {
    private final CommandSpec root;
    private final LiveWords live;
    private final ItemLookup items;
    private final Supplier<List<String>> programs;

    Completions(CommandLine tree, Supplier<ClusterSnapshot> glance, ItemLookup items) {
        this(tree, glance, items, List::of);
    }

    /** Also completes the names of the shell's programs. */
    Completions(CommandLine tree, Supplier<ClusterSnapshot> glance, ItemLookup items, Supplier<List<String>> programs) {
        this.programs = programs;
        this.items = items;
        this.root = tree.getCommandSpec();
        this.live = new LiveWords(glance);
    }

    /** @param words of the statement in front of the one at the cursor */
    List<Suggestion> at(List<String> words, String word) {
        List<String> before = new ArrayList<>(words);
        if (!before.isEmpty() && before.get(0).startsWith("-")) {
            // the dash that ignores the failure of a command
            before.set(0, before.get(0).substring(1));
        }
        before.removeIf(String::isEmpty);
        if (!before.isEmpty() && before.get(0).equals("ftq")) {
            before.remove(0);
        }
        Stream<Suggestion> all = ofCommand(before, word);
        if (before.isEmpty()) {
            all = Stream.concat(all, Stream.of("quit", "exit").map(leave -> new Suggestion(leave, "Leave the shell.")));
        }
        return all.filter(suggestion -> suggestion.word().startsWith(word)).toList();
    }

    private Stream<Suggestion> ofCommand(List<String> words, String word) {
        Place place = Place.after(root, words);
        if (place.onlyPositionals()
                && place.command().userObject() instanceof Trait.RunsCommand
                && !place.command().parser().stopAtPositional()) {
            return ofCommand(words.subList(words.indexOf("--") + 1, words.size()), word);
        }
        if (place.wanting().isPresent()) {
            return valuesOf(place, place.wanting().get(), word);
        }
        CommandSpec command = place.command();
        if (command.parser().stopAtPositional() && !place.positionals().isEmpty()) {
            return inner(place.positionals(), word);
        }
        if (word.startsWith("-") && !place.onlyPositionals()) {
            return options(place, word);
        }
        if (place.onlyPositionals() && command.userObject() instanceof Trait.RunsProgram) {
            return PathWords.of(word, PathWords.Wanted.FILES);
        }
        if (command.userObject() instanceof Trait.TakesProgramName) {
            return place.positionals().isEmpty() ? programs.get().stream().map(Suggestion::of) : Stream.empty();
        }
        if (command.userObject() instanceof Trait.TakesCommandName) {
            return subcommands(Place.after(root, place.positionals()).command());
        }
        if (!command.subcommands().isEmpty()) {
            return place.positionals().isEmpty() ? subcommands(command) : Stream.empty();
        }
        boolean takesItemIds = command.positionalParameters().stream()
                .anyMatch(each -> each.paramLabel().equals("LABEL ID"));
        if (takesItemIds && place.queue().isPresent()) {
            return itemIds(place, place.queue().get());
        }
        Stream<Suggestion> values =
                positional(command, place).stream().flatMap(parameter -> valuesOf(place, parameter, word));
        return command.parser().stopAtPositional() ? Stream.concat(values, subcommands(root)) : values;
    }

    private Stream<Suggestion> valuesOf(Place place, ArgSpec argument, String word) {
        if (isGroup(argument)) {
            return place.queue().stream().flatMap(queue -> items.groups(queue).stream());
        }
        return switch (argument.paramLabel()) {
            case "SCHEDULE" -> items.schedules().stream();
            case "BATCH", "PARENT" -> items.batches(word).stream();
            default -> live.valuesOf(argument, word);
        };
    }

    private static boolean isGroup(ArgSpec argument) {
        return argument.paramLabel().equals("KEY")
                && (!(argument instanceof OptionSpec option)
                        || option.longestName().equals("--group"));
    }

    /** Offers the items that the command can change, except those that are named already. */
    private Stream<Suggestion> itemIds(Place place, QueueRef queue) {
        List<ItemState> states = place.command().userObject() instanceof Trait.TakesJobs command
                ? command.jobStates()
                : List.of(ItemState.READY, ItemState.LEASED, ItemState.DELAYED, ItemState.DEAD);
        List<Suggestion> ids = items.ids(queue, states);
        // The dead letters are the ready items of a dead-letter queue.
        if (ids.isEmpty()
                && !states.contains(ItemState.READY)
                && queue instanceof QueueRef.ByLabel named
                && named.label().toString().endsWith(".dead")) {
            ids = items.ids(queue, List.of(ItemState.READY));
        }
        return ids.stream().filter(id -> !place.positionals().contains(id.word()));
    }

    /** A command that runs another one: what stands behind it is completed as that one. */
    private Stream<Suggestion> inner(List<String> words, String word) {
        boolean interval = Character.isDigit(words.get(0).charAt(0));
        return ofCommand(interval ? words.subList(1, words.size()) : words, word);
    }

    private static Stream<Suggestion> subcommands(CommandSpec command) {
        return command.subcommands().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().getCommandSpec().usageMessage().hidden())
                .map(entry -> new Suggestion(
                        entry.getKey(),
                        first(entry.getValue().getCommandSpec().usageMessage().description())));
    }

    private Stream<Suggestion> options(Place place, String word) {
        CommandSpec command = place.command();
        int equals = word.indexOf('=');
        if (equals > 0) {
            String name = word.substring(0, equals);
            return Optional.ofNullable(command.optionsMap().get(name)).stream()
                    .flatMap(option -> valuesOf(place, option, word.substring(equals + 1)))
                    .map(value -> new Suggestion(name + "=" + value.word(), value.note()));
        }
        return command.options().stream()
                .filter(option -> !option.hidden())
                .map(option -> new Suggestion(OptionNames.usual(option), first(option.description())));
    }

    private static Optional<PositionalParamSpec> positional(CommandSpec command, Place place) {
        int index = place.positionals().size();
        // The label comes first, and not at all where the queue is named by its id.
        boolean named = place.given().contains("--id");
        return command.positionalParameters().stream()
                .filter(parameter -> parameter.index().contains(index))
                .filter(parameter -> !LiveWords.isLabel(parameter)
                        || !named && (index == parameter.index().min() || LiveWords.areLabels(parameter)))
                .findFirst();
    }

    /** What stands before the first full stop, semicolon or colon. */
    private static String first(String[] description) {
        return description.length == 0 ? "" : description[0].split("[.;:](\\s|$)", 2)[0];
    }

    /**
     * Where a word stands.
     *
     * @param command         the innermost one
     * @param positionals     words of it that are no options
     * @param given           options of it
     * @param queueId         the value of {@code --id}; empty if there is none
     * @param wanting         the option whose value comes next
     * @param onlyPositionals after {@code --}
     */
    private record Place(
            CommandSpec command,
            List<String> positionals,
            List<String> given,
            String queueId,
            Optional<ArgSpec> wanting,
            boolean onlyPositionals) {

        static Place after(CommandSpec root, List<String> words) {
            CommandSpec command = root;
            List<String> positionals = new ArrayList<>();
            List<String> given = new ArrayList<>();
            Optional<ArgSpec> wanting = Optional.empty();
            boolean onlyPositionals = false;
            String queueId = "";
            for (String word : words) {
                OptionSpec option =
                        onlyPositionals ? null : command.optionsMap().get(word.split("=", 2)[0]);
                CommandLine subcommand =
                        positionals.isEmpty() ? command.subcommands().get(word) : null;
                if (wanting.isPresent()) {
                    queueId = LiveWords.isId(wanting.get()) ? word : queueId;
                    wanting = Optional.empty();
                } else if (word.equals("--")) {
                    onlyPositionals = true;
                } else if (option != null && !stopped(command, positionals)) {
                    given.addAll(List.of(option.names()));
                    queueId = word.startsWith("--id=") ? word.substring("--id=".length()) : queueId;
                    boolean takesNext = option.arity().min() > 0 && word.indexOf('=') < 0;
                    wanting = takesNext ? Optional.of(option) : Optional.empty();
                } else if (subcommand != null) {
                    command = subcommand.getCommandSpec();
                } else {
                    positionals.add(word);
                }
            }
            return new Place(command, positionals, given, queueId, wanting, onlyPositionals);
        }

        /** Returns the queue that {@code --id} or the first word names; empty if that is not typed yet, or names none. */
        Optional<QueueRef> queue() {
            try {
                return queueId.isEmpty()
                        ? positionals.stream().findFirst().map(label -> QueueRef.of(Label.of(label)))
                        : Optional.of(QueueRef.of(Integer.parseInt(queueId)));
            } catch (IllegalArgumentException noQueue) {
                return Optional.empty();
            }
        }

        private static boolean stopped(CommandSpec command, List<String> positionals) {
            return command.parser().stopAtPositional() && !positionals.isEmpty();
        }
    }
}
