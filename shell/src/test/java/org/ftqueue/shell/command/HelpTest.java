package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.Screen;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class HelpTest {
    private static final CommandLine TREE = TestEnvironment.tree();

    private static List<CommandLine> all(CommandLine command) {
        List<CommandLine> commands = new ArrayList<>(List.of(command));
        command.getSubcommands().values().forEach(inner -> commands.addAll(all(inner)));
        return commands;
    }

    /** The launcher leaves out picocli's converters for these packages. */
    @Test
    void durationIsTheOnlyTypeOfJavaTimeOrSqlAmongTheArguments() {
        assertThat(all(TREE).stream()
                        .flatMap(command -> command.getCommandSpec().args().stream())
                        .filter(argument -> argument.converters().length == 0)
                        .flatMap(argument -> Stream.of(argument.auxiliaryTypes()))
                        .map(Class::getName)
                        .filter(name -> name.startsWith("java.time") || name.startsWith("java.sql")))
                .containsOnly("java.time.Duration");
    }

    @Test
    void everyCommandShowsAnExampleOfItself() {
        List<String> without = all(TREE).stream()
                .filter(command -> command.getSubcommands().isEmpty())
                .filter(command -> {
                    String name = command.getCommandSpec().qualifiedName().substring("ftq ".length());
                    return List.of(command.getCommandSpec().usageMessage().footer()).stream()
                            .noneMatch(line -> line.startsWith("  ") && line.contains(name));
                })
                .map(command -> command.getCommandSpec().qualifiedName())
                .toList();
        assertThat(without).as("commands without an example").isEmpty();
    }

    @Test
    void everyCommandSaysWhatItDoesInOneSentenceFirst() {
        assertThat(all(TREE)).allSatisfy(command -> {
            String[] description = command.getCommandSpec().usageMessage().description();
            assertThat(description).as(command.getCommandName()).isNotEmpty();
            assertThat(description[0]).as(command.getCommandName()).matches("[A-Z].*");
            assertThat(command.getUsageMessage().lines())
                    .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(100));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80})
    void helpFitsANarrowTerminalAndLosesNothing(int columns) {
        HelpWidth usual = (HelpWidth) TREE.getHelpSectionMap().get(HelpWidth.SECTION);
        HelpWidth narrow = new HelpWidth(usual.sections(), Screen.ofWidth(OptionalInt.of(columns)));
        for (CommandLine command : all(TREE)) {
            String help = narrow.render(command.getHelp());
            assertThat(help.lines()).allMatch(line -> line.length() <= columns);
            assertThat(help).isEqualToIgnoringWhitespace(command.getUsageMessage());
        }
    }

    /** The library would break them, and leave a word or two on a line of their own. */
    @Test
    void linesOfADescriptionFitTheHelp() {
        List<String> broken = all(TREE).stream()
                .flatMap(command -> Stream.of(
                                command.getCommandSpec().usageMessage().description())
                        .filter(line -> !command.getUsageMessage().contains(line + "\n")))
                .toList();
        assertThat(broken).isEmpty();
    }

    /** A cluster that is too old for a command says so when the command runs. */
    @Test
    void noHelpNamesALevel() {
        assertThat(all(TREE))
                .allSatisfy(command -> assertThat(command.getUsageMessage()).doesNotContainPattern("(?i)level\\s+\\d"));
    }

    @Test
    void theListOfCommandsNamesEachOnceUnderItsGroup() {
        String help = TREE.getUsageMessage();
        assertThat(help).contains("\n Monitor and manage a cluster\n", "\n Use queues\n", "\n Run nodes\n");
        TREE.getSubcommands().forEach((name, command) -> {
            boolean hidden = command.getCommandSpec().usageMessage().hidden();
            assertThat(help.lines().filter(line -> line.startsWith("   " + name + " ")))
                    .as(name)
                    .hasSize(hidden ? 0 : 1);
        });
    }

    @Test
    void theNamesByWhichCommandsAreFoundAreTheirOwn() {
        assertThat(TREE.getSubcommands().keySet()).containsExactlyElementsOf(CommandTree.names());
    }

    /** Also where a value is called like one of them. */
    @Test
    void aGroupListsAllOfItsCommands() {
        TestEnvironment world = new TestEnvironment(Path.of("unused"));
        assertThat(world.run("local", "--dir", "start")).isEqualTo(2);
        CommandLine local = TREE.getSubcommands().get("local");
        assertThat(world.err().lines().map(line -> line.strip().split(" ")[0]))
                .containsAll(local.getSubcommands().keySet());
    }

    @Test
    void aCommandNamesTheOptionsThatAllTake() {
        CommandLine stop = TREE.getSubcommands().get("local").getSubcommands().get("stop");
        assertThat(stop.getUsageMessage()).contains("--dir DIR", "--yes").doesNotContain("--connect");
        CommandLine pop = TREE.getSubcommands().get("queue").getSubcommands().get("pop");
        assertThat(pop.getUsageMessage()).contains("--wait", "--dir DIR, --connect");
    }

    /** What stands behind the line break of a description belongs to its first sentence. */
    @Test
    void theListOfAGroupHasWholeSentences() {
        String backup = TREE.getSubcommands().get("backup").getUsageMessage().replaceAll("\\s+", " ");
        assertThat(backup).contains("every change that was acknowledged before this command started");
    }

    @Test
    void theEverydayCommandsComeFirst() {
        assertThat(TREE.getUsageMessage())
                .containsSubsequence("Everyday commands", "   queue ", "   status ", "   chat ", "Options, before");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    work jobs --concurrency 4 -- cat | did you mean '--parallel'?
    work jobs --time-limit=4s -- cat | did you mean '--timeout'?
    work jobs --retries 4 -- cat     | ftq queue set LABEL --max-attempts N
    queue set jobs --max-retries 3   | did you mean '--max-attempts'?
    queue set jobs --max-attempts x  | ftq: --max-attempts:
    queue set jobs --max-attempts 3 --max-deliveries 4 | only once
    queue set jobs --concurrency 3   | did you mean '--max-leased'?
    queue pop jobs --timeout 3s      | did you mean '--wait'?
    status --timeout 3s              | limits a request
    """)
    void aUsualNameOfAnOptionLeadsToOurs(String line, String hint) {
        TestEnvironment world = new TestEnvironment(Path.of("unused"));
        assertThat(world.run(line.split(" "))).isEqualTo(2);
        assertThat(world.err()).contains(hint);
    }

    /** On a cluster in use, that id is somebody else's queue. */
    @Test
    void noExampleNamesAQueueByAFixedId() {
        assertThat(all(TREE))
                .allSatisfy(command -> assertThat(command.getUsageMessage())
                        .doesNotContainPattern("q(Destroy|Push|Pop|Top|Size) \\d|ftq queue .*--id \\d"));
    }
}
