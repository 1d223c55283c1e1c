package org.ftqueue.shell.invocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class NearestTest {
    private static final CommandLine TREE = TestEnvironment.tree();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "statsu   | 'status'",
                "qpush    | 'qPush'",
                "QPUSH    | 'qPush'",
                "Status   | 'status'",
                "hlep     | 'help'",
                "tp       | 'top'",
                "qeueu    | 'queue'",
                "clsuter  | 'cluster'",
                "list     | 'queue list' or 'chat list'",
                "push     | 'queue push' or 'qPush'",
                "restart  | 'local restart' or 'app restart'",
                "que      | 'queue'",
                "backups  | 'backup'",
                "dequeue  | 'queue pop'",
                "cancel   | 'queue cancel'",
                "redrive  | 'queue retry'",
                "ls       | 'queue list'",
            })
    void aCommandThatWasMeant(String typed, String meant) {
        assertThat(Nearest.command(TREE, typed)).contains("did you mean " + meant + "?");
    }

    @ParameterizedTest
    @CsvSource({"xyzzy", "a", "-"})
    void nothingIsGuessedFromNothing(String typed) {
        assertThat(Nearest.command(TREE, typed)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            queue    | nack     | 'release'
            queue    | nak      | 'release'
            queue    | get      | 'status' or 'top'
            queue    | describe | 'show'
            queue    | publish  | 'push'
            queue    | stop     | 'pause'
            queue    | PURGE    | 'purge'
            schedule | create   | 'add'
            schedule | trigger  | 'run'
            cluster  | info     | 'status'
            node     | list     | 'ftq cluster members'
            ftq      | LPUSH    | 'queue push'
            ftq      | info     | 'status' or 'queue show'
            ftq      | create   | 'queue create' or 'schedule add'
            ftq      | whoami   | 'access show' or 'chat whoami'
            """)
    void theWordOfAnotherTool(String group, String typed, String meant) {
        assertThat(Nearest.command(TREE.getSubcommands().getOrDefault(group, TREE), typed))
                .contains("did you mean " + meant + "?");
    }

    @Test
    void eachCommandOfTheUsualWordsExists() {
        assertThat(UsualWords.allCommands()).allSatisfy(names -> {
            CommandLine command = TREE;
            for (String name : names.split(" ", -1)) {
                assertThat(command.getSubcommands()).containsKey(name);
                command = command.getSubcommands().get(name);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pop",
                "ack",
                "release",
                "reject",
                "cancel",
                "delete",
                "purge",
                "destroy",
                "remove",
                "qPop",
                "qDestroy"
            })
    void noSpellingLeadsToACommandThatRemoves(String removing) {
        String start = removing.substring(0, removing.length() - 1);
        for (CommandLine group : Stream.concat(Stream.of(TREE), TREE.getSubcommands().values().stream())
                .toList()) {
            for (String typed : List.of(start, start + "x", "z" + removing, removing + "s")) {
                assertThat(Nearest.command(group, typed).orElse("")).as(typed).doesNotContain(removing + "'");
            }
        }
    }

    @Test
    void anOptionThatWasMeant() {
        CommandLine pop = TREE.getSubcommands().get("queue").getSubcommands().get("pop");
        assertThat(Nearest.option(pop, "--coutn=3")).contains("did you mean '--count'?");
        assertThat(Nearest.option(pop, "--json")).contains("did you mean '-o json'?");
        assertThat(Nearest.option(pop, "--nonsense")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "abc,abc,0",
        "ABC,abc,0",
        "ab,ba,1",
        "abc,ab,1",
        "abc,abcd,1",
        "abc,axc,1",
        "abc,xyz,3",
        "kitten,sitting,3"
    })
    void distanceCountsMistakes(String typed, String meant, int mistakes) {
        assertThat(Nearest.distance(typed, meant)).isEqualTo(mistakes);
        assertThat(Nearest.distance(meant, typed)).isEqualTo(mistakes);
    }
}
