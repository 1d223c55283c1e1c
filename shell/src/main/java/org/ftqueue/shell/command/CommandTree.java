package org.ftqueue.shell.command;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
     * A command below the root. The library finds names by reflection; they stand here because looking at all commands
     * takes as long as running most of them.
     */
    private record TopLevel(String name, Class<?> type) {}

    private static final List<TopLevel> TOP_LEVEL = List.of(
            new TopLevel("demo", DemoCommand.class),
            new TopLevel("status", StatusCommand.class),
            new TopLevel("top", TopCommand.class),
            new TopLevel("console", ConsoleCommand.class),
            new TopLevel("queue", QueueCommands.class),
            new TopLevel("work", WorkCommand.class),
            new TopLevel("chat", ChatCommands.class),
            new TopLevel("cluster", ClusterCommands.class),
            new TopLevel("access", AccessCommands.class),
            new TopLevel("invite", InviteCommand.class),
            new TopLevel("session", SessionCommands.class),
            new TopLevel("worker", WorkerCommands.class),
            new TopLevel("schedule", ScheduleCommands.class),
            new TopLevel("definitions", DefinitionsCommands.class),
            new TopLevel("batch", BatchCommands.class),
            new TopLevel("group", GroupCommands.class),
            new TopLevel("sqs", SqsCommands.class),
            new TopLevel("outbox", OutboxCommands.class),
            new TopLevel("backup", BackupCommands.class),
            new TopLevel("recover", RecoverCommand.class),
            new TopLevel("local", LocalCommands.class),
            new TopLevel("node", NodeCommands.class),
            new TopLevel("log", LogCommands.class),
            new TopLevel("sequencer", SequencerCommands.class),
            new TopLevel("causal", CausalCommands.class),
            new TopLevel("config", ConfigCommands.class),
            new TopLevel("init", InitCommand.class),
            new TopLevel("cert", CertCommands.class),
            new TopLevel("bench", BenchCommands.class),
            new TopLevel("clocks", ClockCommands.class),
            new TopLevel("qCreate", ClassicCommands.Create.class),
            new TopLevel("qDestroy", ClassicCommands.Destroy.class),
            new TopLevel("qId", ClassicCommands.Id.class),
            new TopLevel("qPush", ClassicCommands.Push.class),
            new TopLevel("qPop", ClassicCommands.Pop.class),
            new TopLevel("qTop", ClassicCommands.Top.class),
            new TopLevel("qSize", ClassicCommands.Size.class),
            new TopLevel("use", UseCommand.class),
            new TopLevel("watch", WatchCommand.class),
            new TopLevel("timing", TimingCommand.class),
            new TopLevel("source", SourceCommand.class),
            new TopLevel("test", TestCommand.class),
            new TopLevel("expect", ExpectCommand.class),
            new TopLevel("app", AppCommands.class),
            new TopLevel("run", RunCommand.class),
            new TopLevel("load", LoadCommands.class),
            new TopLevel("chaos", ChaosCommand.class),
            new TopLevel("sleep", SleepCommand.class),
            new TopLevel("echo", EchoCommand.class),
            new TopLevel("doctor", DoctorCommand.class),
            new TopLevel("support-dump", SupportDumpCommand.class),
            new TopLevel("completion", CompletionCommand.class),
            new TopLevel("complete-words", CompleteWordsCommand.class),
            new TopLevel("version", VersionCommand.class),
            new TopLevel("help", HelpCommand.class));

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
        if (words.contains("-h")
                || words.contains("--help")
                || TOP_LEVEL.stream()
                        .anyMatch(command -> Trait.SeesAllCommands.class.isAssignableFrom(command.type())
                                && words.contains(command.name()))) {
            growWhole();
            return;
        }
        boolean grown = false;
        for (TopLevel command : TOP_LEVEL) {
            if (words.contains(command.name())) {
                grown |= grow(tree, command.name(), command.type(), words);
            }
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
        TOP_LEVEL.forEach(command -> grow(tree, command.name(), command.type(), List.of()));
        configureAll();
        whole = true;
        return true;
    }

    /** The commands below the root, as they are declared here. */
    static List<String> names() {
        return TOP_LEVEL.stream().map(TopLevel::name).toList();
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
        Subcommands group = type.getAnnotation(Subcommands.class);
        if (group != null) {
            List<Class<?>> named = Arrays.stream(group.value())
                    .filter(subcommand -> words.contains(name(subcommand)))
                    .toList();
            for (Class<?> subcommand : named.isEmpty() ? List.of(group.value()) : named) {
                grown |= grow(command, name(subcommand), subcommand, words);
            }
        }
        return grown;
    }

    /** Returns the class of the command below the root that has this name. */
    static Optional<Class<?>> topLevel(String name) {
        return TOP_LEVEL.stream()
                .filter(command -> command.name().equals(name))
                .findFirst()
                .map(TopLevel::type);
    }

    static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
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
