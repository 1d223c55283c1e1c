package org.ftqueue.shell.command;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RequestId;
import org.ftqueue.config.HomePath;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.Numbers;
import org.ftqueue.shell.command.access.AccessCommands;
import org.ftqueue.shell.command.access.InviteCommand;
import org.ftqueue.shell.command.app.AppCommands;
import org.ftqueue.shell.command.app.RunCommand;
import org.ftqueue.shell.command.backup.BackupCommands;
import org.ftqueue.shell.command.backup.RecoverCommand;
import org.ftqueue.shell.command.batch.BatchCommands;
import org.ftqueue.shell.command.cert.CertCommands;
import org.ftqueue.shell.command.chat.ChatCommands;
import org.ftqueue.shell.command.cluster.ClusterCommands;
import org.ftqueue.shell.command.cluster.StatusCommand;
import org.ftqueue.shell.command.cluster.UseCommand;
import org.ftqueue.shell.command.completion.CompleteWordsCommand;
import org.ftqueue.shell.command.completion.CompletionCommand;
import org.ftqueue.shell.command.definitions.DefinitionsCommands;
import org.ftqueue.shell.command.doctor.DoctorCommand;
import org.ftqueue.shell.command.group.GroupCommands;
import org.ftqueue.shell.command.install.InitCommand;
import org.ftqueue.shell.command.labs.causal.CausalCommands;
import org.ftqueue.shell.command.labs.clocks.ClockCommands;
import org.ftqueue.shell.command.labs.sequencer.SequencerCommands;
import org.ftqueue.shell.command.load.LoadCommands;
import org.ftqueue.shell.command.local.LocalCommands;
import org.ftqueue.shell.command.node.LogCommands;
import org.ftqueue.shell.command.node.NodeCommands;
import org.ftqueue.shell.command.outbox.OutboxCommands;
import org.ftqueue.shell.command.queue.ClassicCommands;
import org.ftqueue.shell.command.queue.QueueCommands;
import org.ftqueue.shell.command.schedule.ScheduleCommands;
import org.ftqueue.shell.command.session.SessionCommands;
import org.ftqueue.shell.command.sqs.SqsCommands;
import org.ftqueue.shell.command.support.SupportDumpCommand;
import org.ftqueue.shell.command.top.TopCommand;
import org.ftqueue.shell.command.work.WorkCommand;
import org.ftqueue.shell.command.worker.WorkerCommands;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Format;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * The tree of commands, ready to parse: value types, messages and help as this shell wants them. It grows by the commands that each line
 * names, because building all of them takes longer than running most. For one thread.
 *
 * <p>The root is built only once. The library takes the values that fields have at that time as their defaults, so a second root would
 * give the options of one line to all later lines.
 */
final class CommandTree {
    /**
     * The commands below the root, in the order of the help. The library finds names by reflection; they stand here because looking at
     * all commands takes as long as running most of them.
     */
    private static final Map<String, Class<?>> TOP_LEVEL = byName(List.of(
            Map.entry("demo", DemoCommand.class),
            Map.entry("status", StatusCommand.class),
            Map.entry("top", TopCommand.class),
            Map.entry("console", ConsoleCommand.class),
            Map.entry("queue", QueueCommands.class),
            Map.entry("work", WorkCommand.class),
            Map.entry("chat", ChatCommands.class),
            Map.entry("cluster", ClusterCommands.class),
            Map.entry("access", AccessCommands.class),
            Map.entry("invite", InviteCommand.class),
            Map.entry("session", SessionCommands.class),
            Map.entry("worker", WorkerCommands.class),
            Map.entry("schedule", ScheduleCommands.class),
            Map.entry("definitions", DefinitionsCommands.class),
            Map.entry("batch", BatchCommands.class),
            Map.entry("group", GroupCommands.class),
            Map.entry("sqs", SqsCommands.class),
            Map.entry("outbox", OutboxCommands.class),
            Map.entry("backup", BackupCommands.class),
            Map.entry("recover", RecoverCommand.class),
            Map.entry("local", LocalCommands.class),
            Map.entry("node", NodeCommands.class),
            Map.entry("log", LogCommands.class),
            Map.entry("sequencer", SequencerCommands.class),
            Map.entry("causal", CausalCommands.class),
            Map.entry("config", ConfigCommands.class),
            Map.entry("init", InitCommand.class),
            Map.entry("cert", CertCommands.class),
            Map.entry("bench", BenchCommands.class),
            Map.entry("clocks", ClockCommands.class),
            Map.entry("qCreate", ClassicCommands.Create.class),
            Map.entry("qDestroy", ClassicCommands.Destroy.class),
            Map.entry("qId", ClassicCommands.Id.class),
            Map.entry("qPush", ClassicCommands.Push.class),
            Map.entry("qPop", ClassicCommands.Pop.class),
            Map.entry("qTop", ClassicCommands.Top.class),
            Map.entry("qSize", ClassicCommands.Size.class),
            Map.entry("use", UseCommand.class),
            Map.entry("watch", WatchCommand.class),
            Map.entry("timing", TimingCommand.class),
            Map.entry("source", SourceCommand.class),
            Map.entry("test", TestCommand.class),
            Map.entry("expect", ExpectCommand.class),
            Map.entry("app", AppCommands.class),
            Map.entry("run", RunCommand.class),
            Map.entry("load", LoadCommands.class),
            Map.entry("chaos", ChaosCommand.class),
            Map.entry("sleep", SleepCommand.class),
            Map.entry("echo", EchoCommand.class),
            Map.entry("doctor", DoctorCommand.class),
            Map.entry("support-dump", SupportDumpCommand.class),
            Map.entry("completion", CompletionCommand.class),
            Map.entry("complete-words", CompleteWordsCommand.class),
            Map.entry("version", VersionCommand.class),
            Map.entry("help", HelpCommand.class)));

    /** Each line of a script looks up its words here, which would be slow in the annotations. */
    private static final Map<Class<?>, Map<String, Class<?>>> SUBCOMMANDS = new ConcurrentHashMap<>();

    private final CommandLine tree;
    private final Environment environment;
    private boolean whole;

    /** Creates a tree that has only the root. */
    CommandTree(FtqRoot root, Environment environment) {
        this.tree = new CommandLine(root);
        this.environment = environment;
        FreshFields.keepIn(tree.getCommandSpec());
        configureAll();
    }

    /** Returns the root, with the commands that were added so far. */
    CommandLine root() {
        return tree;
    }

    /** Adds the commands that these words can mean. If the words are then understood, they mean the same to the whole tree. */
    void growFor(List<String> words) {
        if (whole) {
            return;
        }
        List<String> named =
                words.stream().filter(TOP_LEVEL::containsKey).distinct().toList();
        if (words.contains("-h")
                || words.contains("--help")
                || named.stream().anyMatch(name -> Trait.SeesAllCommands.class.isAssignableFrom(TOP_LEVEL.get(name)))) {
            growWhole();
            return;
        }
        boolean grown = false;
        for (String name : named) {
            grown |= grow(tree, name, Objects.requireNonNull(TOP_LEVEL.get(name)), words);
        }
        if (grown) {
            configureAll();
        }
    }

    /** Adds all commands, in the order of the help. Returns false if the tree had them already. */
    boolean growWhole() {
        if (whole) {
            return false;
        }
        List.copyOf(tree.getSubcommands().keySet()).forEach(tree.getCommandSpec()::removeSubcommand);
        TOP_LEVEL.forEach((name, type) -> grow(tree, name, type, List.of()));
        configureAll();
        whole = true;
        return true;
    }

    /** The commands below the root, as they are declared here. */
    static List<String> names() {
        return List.copyOf(TOP_LEVEL.keySet());
    }

    /** The library passes each setting on only to the commands that exist at that time. */
    private void configureAll() {
        // What is typed is what is stored: '@notes.txt' is an item, not the words of that file.
        tree.setExpandAtFiles(false);
        // No declaration has a ${…}, and the library would search each name and default of each line for one.
        tree.setInterpolateVariables(false);
        convert(tree, Duration.class, Durations::parse);
        convert(tree, Long.class, CommandTree::wholeNumber);
        convert(tree, long.class, CommandTree::wholeNumber);
        convert(tree, Integer.class, CommandTree::integer);
        convert(tree, int.class, CommandTree::integer);
        convert(tree, Label.class, Label::of);
        convert(tree, NodeId.class, NodeId::parse);
        convert(tree, NodeName.class, NodeName::parse);
        convert(tree, Path.class, text -> HomePath.of(text, environment.variables()));
        convert(tree, RequestId.class, RequestId::parse);
        convert(tree, Format.class, Format::parse);
        tree.setAllowSubcommandsAsOptionParameters(true);
        tree.setOut(new PrintWriter(environment.out(), true, StandardCharsets.UTF_8));
        tree.setErr(new PrintWriter(environment.err(), true, StandardCharsets.UTF_8));
        tree.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
        tree.setUsageHelpWidth(HelpWidth.USUAL_COLUMNS);
        tree.setHelpSectionKeys(List.of(HelpWidth.SECTION));
        HelpWidth fitted = new HelpWidth(sections(), environment.screen());
        forEach(tree, command -> command.getHelpSectionMap().put(HelpWidth.SECTION, fitted));
        forEach(tree, CommandTree::configure);
        tree.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpGroups::of);
    }

    /** Adds a command with those of its subcommands that are named, or all if none is. Returns whether one of them was missing. */
    private static boolean grow(CommandLine parent, String name, Class<?> type, List<String> words) {
        CommandLine command = parent.getCommandSpec().subcommands().get(name);
        boolean grown = command == null;
        if (grown) {
            command = new CommandLine(type);
            if (command.getCommandSpec().userObject() instanceof ShellCommand leaf) {
                leaf.addOptions(command.getCommandSpec());
            }
            if (parent.getCommandSpec().userObject() instanceof CommandGroup owner) {
                owner.adopt(command.getCommandSpec());
            }
            FreshFields.keepIn(command.getCommandSpec());
            parent.addSubcommand(command);
        }
        Map<String, Class<?>> subcommands = subcommands(type);
        List<String> named = words.stream().filter(subcommands::containsKey).toList();
        for (String each : named.isEmpty() ? subcommands.keySet() : named) {
            grown |= grow(command, each, Objects.requireNonNull(subcommands.get(each)), words);
        }
        return grown;
    }

    /** Returns the class of the command below the root that has this name. */
    static Optional<Class<?>> topLevel(String name) {
        return Optional.ofNullable(TOP_LEVEL.get(name));
    }

    /** Returns the subcommands by their names, in the order of the help; empty unless the command is a group. Any thread. */
    static Map<String, Class<?>> subcommands(Class<?> command) {
        return SUBCOMMANDS.computeIfAbsent(command, type -> {
            Subcommands group = type.getAnnotation(Subcommands.class);
            Map<String, Class<?>> all = new LinkedHashMap<>();
            for (Class<?> each : group == null ? List.<Class<?>>of() : List.of(group.value())) {
                all.put(each.getAnnotation(Command.class).name(), each);
            }
            return all;
        });
    }

    private static Map<String, Class<?>> byName(List<Map.Entry<String, Class<?>>> commands) {
        Map<String, Class<?>> all = new LinkedHashMap<>();
        for (Map.Entry<String, Class<?>> command : commands) {
            all.put(command.getKey(), command.getValue());
        }
        return all;
    }

    private static void configure(CommandLine command) {
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpOptions::of);
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpGroups::ofGroup);
        UsageMessageSpec help = command.getCommandSpec().usageMessage();
        help.abbreviateSynopsis(true);
        help.synopsisHeading("%nUsage: ");
        if (command.getParent() != null && !command.getSubcommands().isEmpty()) {
            help.commandListHeading("%nCommands:%n");
        }
        if (command.getCommandSpec().userObject() instanceof WatchCommand) {
            command.getCommandSpec().parser().stopAtPositional(true);
        }
        if (command.getCommandSpec().userObject() instanceof DashedWords) {
            command.getCommandSpec().parser().unmatchedOptionsArePositionalParams(true);
        }
    }

    private static List<String> sections() {
        return List.of(
                UsageMessageSpec.SECTION_KEY_DESCRIPTION_HEADING,
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                UsageMessageSpec.SECTION_KEY_PARAMETER_LIST_HEADING,
                UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
                UsageMessageSpec.SECTION_KEY_FOOTER);
    }

    private static void forEach(CommandLine command, Consumer<CommandLine> action) {
        action.accept(command);
        command.getSubcommands().values().forEach(subcommand -> forEach(subcommand, action));
    }

    private static Long wholeNumber(String text) {
        try {
            return Long.valueOf(Numbers.ungrouped(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number");
        }
    }

    private static Integer integer(String text) {
        try {
            return Integer.valueOf(Numbers.ungrouped(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not an int");
        }
    }

    private static <T> void convert(CommandLine tree, Class<T> type, Function<String, T> parse) {
        ITypeConverter<T> converter = text -> {
            try {
                return parse.apply(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        };
        tree.registerConverter(type, converter);
    }
}
