package org.ftqueue.shell.interactive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.repl.LineParser;
import org.ftqueue.shell.repl.UnfinishedStatement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Lines up to the cursor, and the words that can stand there. */
class CompletionsTest {
    private static final ClusterSnapshot GLANCE = new ClusterSnapshot(
            Optional.of("demo"),
            new ClusterSnapshot.State("n2* t7", true),
            List.of("n1", "n2", "n3"),
            List.of("h:7201", "h:7202"),
            List.of(
                    new ClusterSnapshot.Queue(1, "jobs"),
                    new ClusterSnapshot.Queue(2, "two words"),
                    new ClusterSnapshot.Queue(3, "-42")),
            List.of("alice", "Alice B."));

    private static final CommandLine TREE = TestEnvironment.tree();

    private final Completions completions =
            new Completions(TREE, () -> GLANCE, CompletionsTest::items, () -> List.of("worker", "web"));

    /** Only the queue 'jobs' has items: one in each state, numbered like the state. */
    private static List<Suggestion> items(QueueRef queue, List<ItemState> states) {
        return states.stream()
                .filter(state -> queue.equals(QueueRef.of(1)) || queue.equals(QueueRef.of(Label.of("jobs"))))
                .map(state -> Suggestion.of("1-" + state.code()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "que                      | queue",
                "app kill w               | worker,web",
                "app kill worker w        | ``",
                "expect -- app logs wo    | worker",
                "queue wait jobs j        | jobs",
                "ex                       | expect,exit",
                "-que                     | ``",
                "ftq que                  | queue",
                "version; que             | queue",
                "queue pu                 | push,purge",
                "queue push j             | jobs",
                "-queue push j            | jobs",
                "queue push 'two          | two words",
                "queue push jobs j        | ``",
                "queue size --st          | --stale",
                "queue size --stale j     | jobs",
                "queue size --id 1        | 1",
                "queue push --id 1 j      | ``",
                "queue pop jobs --count 1 | ``",
                "queue take jobs t        | two words",
                "queue take --id 1 t      | ``",
                "queue ack jo             | jobs",
                "queue ack jobs jo        | ``",
                "queue items jo           | jobs",
                "queue items jobs --state d | dead,delayed,done",
                "queue items jobs --state ret | retrying",
                "queue status jobs 1-     | 1-1,1-2,1-3,1-4,1-5",
                "batch open b --then jo   | jobs",
                "queue items jobs 1-      | 1-1,1-2,1-3,1-4",
                "queue delete jobs 1-2 1  | 1-1,1-3,1-4",
                "queue delete other 1     | ``",
                "queue delete '' 1        | ``",
                "queue retry jobs 1       | 1-3,1-4",
                "queue retry --id 1 1     | 1-3,1-4",
                "queue retry --id=1 1     | 1-3,1-4",
                "queue forget-key jo      | jobs",
                "queue checkpoint jo      | jobs",
                "queue progress jo        | jobs",
                "queue cancel jo          | jobs",
                "schedule add s jo        | jobs",
                "schedule add s jobs jo   | ``",
                "schedule add --zone Europe/Berl | Europe/Berlin",
                "queue forget-key jobs jo | ``",
                "queue move jobs t        | two words",
                "queue set jobs --dead-letters t | two words",
                "queue list -o j          | json",
                "queue list --output=c    | --output=csv",
                "-o j                     | ``",
                "queue list tw            | two words",
                "work jobs --to tw        | two words",
                "work jobs -- jo          | ``",
                "chat login ali           | alice",
                "chat login Al            | Alice B.",
                "chat send a              | alice",
                "chat send alice a        | ``",
                "chat send alice x --as a | alice",
                "chat open --pass         | --password-file",
                "qPush 1                  | 1",
                "qCreate -4               | ``",
                "qCreate -- -4            | -42",
                "queue list --connect h   | h:7201,h:7202",
                "top --sort p             | pushes,pops",
                "top --sort=l             | --sort=label",
                "local kill l             | leader,last",
                "queue size jobs --only f | follower",
                "load w                   | wait",
                "expect --wi              | --within",
                "expect 3 -- que          | queue",
                "expect 3 -- queue size j | jobs",
                "expect -- queue size jobs --only la | last",
                "local logs n             | n1,n2,n3",
                "local logs n2 -n 1       | ``",
                "node start --id n3       | n3",
                "sequencer st             | start,status",
                "sequencer local pause n  | ``",
                "sequencer local di       | disturb",
                "chaos --se               | --seed",
                "app restart-failed o     | on,off",
                "sequencer start --dire   | --direction",
                "sequencer start --direction o | out",
                "causal l                 | local,link",
                "causal client a          | alice",
                "causal client alice --ho | --home",
                "causal client alice --home 2 | 2",
                "causal local kill 3      | 3",
                "causal link 1 3 c        | cut",
                "causal start --dc 1      | 1",
                "help que                 | queue",
                "help queue pu            | push,purge",
                "timing o                 | on,off",
                "watch 2 queue si         | size",
                "watch que                | queue",
                "watch queue size j       | jobs",
                "watch --cou              | --count",
                "watch 1 queue size --st  | --stale",
            })
    void whatCanStandAtTheEnd(String line, String expected) {
        UnfinishedStatement typed = LineParser.unfinished(line);
        assertThat(completions.at(typed.words(), typed.word()).stream().map(Suggestion::word))
                .containsExactlyInAnyOrder(expected.isEmpty() ? new String[0] : expected.split(","));
    }

    @Test
    void addressesAreAList() {
        assertThat(completions.at(List.of("status", "--connect"), "h:7201,h"))
                .containsExactly(Suggestion.of("h:7201,h:7202"));
    }

    @Test
    void filesAndDirectoriesAreLookedUpAsTheyAreTyped(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("items.txt"));
        Files.createFile(directory.resolve(".hidden"));
        Files.createDirectory(directory.resolve("inner"));
        String typed = directory + "/";
        assertThat(words("queue push jobs --file", typed))
                .containsExactlyInAnyOrder(typed + "items.txt", typed + "inner/");
        assertThat(words("queue push jobs --file", typed + ".h")).containsExactly(typed + ".hidden");
        assertThat(words("node start --config", typed + "ite")).containsExactly(typed + "items.txt");
        assertThat(words("local start --dir", typed + "i")).containsExactly(typed + "inner/");
        assertThat(words("queue push", "--file=" + typed + "ite")).containsExactly("--file=" + typed + "items.txt");
        assertThat(words("queue push jobs --file", directory + "/nowhere/x")).isEmpty();
    }

    private List<String> words(String before, String word) {
        return completions.at(List.of(before.split(" ")), word).stream()
                .map(Suggestion::word)
                .toList();
    }

    @Test
    void commandsAndOptionsComeWithANote() {
        assertThat(completions.at(List.of("queue"), "push"))
                .containsExactly(new Suggestion("push", "Add jobs at the tail of a queue"));
        assertThat(completions.at(List.of("queue", "pop"), "--wait"))
                .allSatisfy(option -> assertThat(option.note()).startsWith("How long to wait"));
    }

    @Test
    void everyCommandCanBeCompletedFromNothing() {
        assertThat(completions.at(List.of(), "").stream().map(Suggestion::word))
                .contains("queue", "cluster", "local", "status", "watch", "timing", "help", "qPush", "quit", "exit");
    }

    @Test
    void tenThousandLabelsAreNoReasonToWait() {
        List<ClusterSnapshot.Queue> many = IntStream.range(0, 10_000)
                .mapToObj(i -> new ClusterSnapshot.Queue(i, "label-" + i))
                .toList();
        ClusterSnapshot large = new ClusterSnapshot(
                Optional.of("demo"), ClusterSnapshot.State.UNREACHABLE, List.of(), List.of(), many, List.of());
        Completions slow = new Completions(TREE, () -> large, (queue, states) -> List.of());
        assertThat(slow.at(List.of("queue", "size"), "label-99")).hasSize(111);
    }
}
