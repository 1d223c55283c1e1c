package org.ftqueue.shell.command.labs.causal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.harness.Waits;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Prerequisite;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.repl.LineSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class TalkTest {
    private static final Duration SHORT = Duration.ofMillis(1);

    private final Home home = new Home();
    private final List<String> seen = Collections.synchronizedList(new ArrayList<>());
    private final Talk talk = new Talk(home, new View());

    /** Shows everything at once but {@code glad}, which waits until it is told to show it. */
    private static final class Home implements ClientAtHome {
        final List<Write> board = new ArrayList<>();
        final CompletableFuture<Void> found = new CompletableFuture<>();
        long time;

        @Override
        public String name() {
            return "ann";
        }

        @Override
        public int home() {
            return 2;
        }

        @Override
        public long lamportTime() {
            return time;
        }

        @Override
        public List<Dependency> dependencies() {
            return board.stream().map(Write::asDependency).toList();
        }

        @Override
        public long advance(long ticks) {
            time += ticks;
            return time;
        }

        @Override
        public Optional<Write> get(String key) {
            return board.stream().filter(write -> write.key().equals(key)).findFirst();
        }

        @Override
        public List<Write> read() {
            return board;
        }

        @Override
        public CompletableFuture<Write> put(String key, String value, Consumer<Answer.Waiting> waiting) {
            time++;
            RequestId request = new RequestId(new SessionId(new Position(1, 0)), time);
            Write write = new Write(key, value, new Version(time, 2), time, List.of(), request);
            board.add(write);
            if (key.equals("glad")) {
                waiting.accept(new Answer.Waiting(write, List.of(new Prerequisite("found"))));
                return found.thenApply(none -> write);
            }
            return CompletableFuture.completedFuture(write);
        }
    }

    private final class View implements ClientView {
        @Override
        public void told(Told told) {
            seen.addAll(TalkLines.of(told));
        }

        @Override
        public void warning(String line) {
            seen.add("! " + line);
        }
    }

    @Test
    void whatIsTypedIsDoneAndTold() throws IOException {
        assertThat(talk.run(typing("lost", "get lost", "context", "read", "exit", "glad")))
                .isEqualTo(ExitCode.APPLIED);
        assertThat(seen)
                .containsExactly(
                        "lost 1@2 is written",
                        "lost 1@2: I have lost my wedding ring!",
                        "ann is at home in data centre 2; the Lamport time is 1",
                        "the next write depends on lost 1@2",
                        "lost 1@2: I have lost my wedding ring!");
    }

    @Test
    void postsHaveKeysOfTheirOwnAlsoInASecondConversation() throws IOException {
        talk.run(typing("hello", "say again"));
        new Talk(home, new View()).run(typing("once more"));
        assertThat(home.board).extracting(Write::key).containsExactly("ann-1", "ann-2", "ann-3");
    }

    @Test
    void aPersonsMistakesEndNothing() throws IOException {
        assertThat(talk.run(typing("read all", "get nothing", "lost"))).isEqualTo(ExitCode.APPLIED);
        assertThat(seen)
                .containsExactly(
                        "! 'read' takes no arguments; 'say read all' would post that line",
                        "! data centre 2 shows no value of 'nothing'",
                        "lost 1@2 is written");
    }

    /** As it stands on the screen: what was typed behind each prompt, and what came of it. */
    @Test
    void theDialogueGoesAsPeopleTypeIt() throws IOException {
        Deque<String> typed = new ArrayDeque<>(
                List.of("lost", "wait", "", "found", "Wait", "1", "fuond", "put\u00A0it\u00A0there", "Found", "read"));
        talk.run(() -> {
            Optional<String> line = Optional.ofNullable(typed.poll());
            line.ifPresent(text -> seen.add(talk.prompt() + text));
            return line;
        });
        assertThat(String.join("\n", seen)).isEqualTo("""
                ann@2> lost
                lost 1@2 is written
                ann@2> wait
                How many seconds?\s
                How many seconds? found
                ! 'wait' takes 1 to 3600 seconds, not 'found'; for example: wait 4
                ann@2> Wait
                How many seconds? 1
                The time is now 2 seconds.
                ann@2> fuond
                ! did you mean 'found'? 'say fuond' posts the line
                ann@2> put\u00A0it\u00A0there
                it 3@2 is written
                ann@2> Found
                found 4@2 is written
                ann@2> read
                lost 1@2: I have lost my wedding ring!
                it 3@2: there
                found 4@2: I have found my wedding ring!""");
    }

    @Test
    void aScriptHasTheSecondsInTheSameLineOrTheNext() throws IOException {
        talk.runAll(typing("wait", "# a moment", "1", "Found it!"), SHORT);
        assertThat(home.time).isEqualTo(2);
        assertThat(home.board).extracting(Write::value).containsExactly("Found it!");
        assertThatThrownBy(() -> talk.runAll(typing("wait", "found"), SHORT)).hasMessageContaining("not 'found'");
        assertThatThrownBy(() -> talk.runAll(typing("wait"), SHORT)).hasMessageContaining("'wait' is the last line");
        assertThat(home.board).hasSize(1);
    }

    @Test
    void aFullBoardSaysThatItMayNotBeAll() throws IOException {
        talk.run(typing("lost", "read"));
        assertThat(seen).noneMatch(line -> line.startsWith("!"));
        home.board.addAll(Collections.nCopies(Answer.Board.MAX_VALUES - 1, home.board.get(0)));
        talk.run(typing("read"));
        assertThat(seen).last().asString().startsWith("! these are the newest 1000; if there are older ones");
    }

    @Test
    void aPersonIsNotKeptWaitingAndDoesNothingBeforeWhatWaits() throws Exception {
        talk.run(typing("glad", "lost"));
        assertThat(home.board).extracting(Write::key).containsExactly("glad");
        assertThat(seen.get(0)).isEqualTo("glad is not shown yet: it waits for found");
        assertThat(seen.get(1)).startsWith("! glad is written and will not be lost, but is not shown yet");
        home.found.complete(null);
        // Told by another thread; the next command is refused until then.
        while (home.board.size() < 2) {
            talk.run(typing("lost"));
        }
        assertThat(seen).anyMatch(line -> line.startsWith("glad 1@2 is shown now, after "));
    }

    @Test
    void aScriptWaitsUntilItsWriteIsShownOrEndsWithCodeThree() {
        assertThatThrownBy(() -> talk.runAll(typing("glad", "lost"), SHORT))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.code()).isEqualTo(ExitCode.EMPTY));
        assertThat(home.board).extracting(Write::key).containsExactly("glad");
    }

    @Test
    void theFirstFailureEndsAScript() {
        assertThatThrownBy(() -> talk.runAll(typing("lost", "get nothing", "found"), SHORT))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.code()).isEqualTo(ExitCode.EMPTY));
        assertThat(home.board).extracting(Write::key).containsExactly("lost");
    }

    @Test
    void ctrlCAtThePromptLeaves() throws IOException {
        LineSource source = () -> {
            throw new InterruptedIOException();
        };
        assertThat(talk.run(source)).isEqualTo(ExitCode.INTERRUPTED);
    }

    private static LineSource typing(String... lines) {
        Deque<String> left = new ArrayDeque<>(List.of(lines));
        return () -> Optional.ofNullable(left.poll());
    }
}
