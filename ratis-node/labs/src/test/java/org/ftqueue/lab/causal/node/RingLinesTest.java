package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What data centre 3 says while Alice loses and finds her ring, over a slow link, and Bob is glad. */
class RingLinesTest {
    private static final String AT_3 = """
            server 3 at time 0: server 1 connected from ADDRESS
            server 3 at time 0: accepting requests from server 1
            server 3 at time 0: server 2 connected from ADDRESS
            server 3 at time 0: accepting requests from server 2
            server 3 at time 11: received from server 2 at time 11: glad "I am glad to hear that!"
            server 3 at time 11: stalled glad 11@2: waits for found 6@1
            server 3 at time 11: server 1 connected from ADDRESS
            server 3 at time 11: accepting requests from server 1
            server 3 at time 11: received from server 1 at time 1: lost "I have lost my wedding ring!"
            server 3 at time 11: applied lost 1@1
            server 3 at time 11: received from server 1 at time 6: found "I have found my wedding ring!"
            server 3 at time 11: applied found 6@1
            server 3 at time 11: released glad 11@2 after TIME seconds
            server 3 at time 11: applied glad 11@2
            """;

    private static final String AT_1 = """
            server 1 at time 0: client alice connected from ADDRESS
            server 1 at time 1: received directly from client alice at time 1: lost "I have lost my wedding ring!"
            server 1 at time 1: applied lost 1@1
            server 1 at time 6: received directly from client alice at time 6: found "I have found my wedding ring!"
            server 1 at time 6: applied found 6@1
            server 1 at time 11: received from server 2 at time 11: glad "I am glad to hear that!"
            server 1 at time 11: applied glad 11@2
            """;

    @TempDir
    private Path data;

    @Test
    void gladWaitsForFoundAndTheLogSaysSo() throws Exception {
        try (DataCentres run = new DataCentres(data, 3, DataCentres.slow(1, 3, "1000s")).start(3, 1)) {
            run.lines(3).await("accepting requests from server 1");
            run.lines(1).await("accepting requests from server 3");
            run.lines(1).await("link to server 3 is up");
            run.start(2);
            run.lines(3).await("accepting requests from server 2");
            run.lines(1).await("accepting requests from server 2");
            run.lines(2).await("link to server 3 is up");
            run.lines(2).await("link to server 1 is up");
            run.lines(1).await("link to server 2 is up");

            CausalClient alice = run.client("alice", 1);
            run.put(alice, "lost", "I have lost my wedding ring!");
            assertThat(DataCentres.get(alice.advance(4))).isEqualTo(5);
            run.put(alice, "found", "I have found my wedding ring!");
            run.awaitApplied(2, 1, 2);
            CausalClient bob = run.client("bob", 2);
            assertThat(DataCentres.get(bob.board())).extracting(Write::key).containsExactly("lost", "found");
            DataCentres.get(bob.advance(4));
            run.put(bob, "glad", "I am glad to hear that!");
            run.lines(3).await("stalled glad");
            run.change(1, 3, new LinkChange.Cut());
            run.change(1, 3, new LinkChange.Delay(LinkDelay.NONE));
            run.change(1, 3, new LinkChange.Heal());
            run.awaitApplied(3, 2, 1);
            run.awaitApplied(1, 2, 1);

            assertThat(events(run.lines(3))).isEqualTo(AT_3);
            String at1 = events(run.lines(1));
            assertThat(at1.substring(at1.indexOf("server 1 at time 0: client"))).isEqualTo(AT_1);
            assertThat(DataCentres.get(run.client("carol", 3).board()))
                    .extracting(Write::key)
                    .containsExactly("lost", "found", "glad");
        }
    }

    @Test
    void aPutThatMissesItsPrerequisiteAtHomeWaitsAndIsDoneWhenItComes() throws Exception {
        try (DataCentres run = new DataCentres(data, 2).start(1, 2)) {
            CausalClient bob = run.client("bob", 2);
            List<Answer.Waiting> told = new CopyOnWriteArrayList<>();
            CompletableFuture<Write> glad = bob.put("glad", "early", told::add);
            run.lines(2).await("glad \"early\"; stalled, it waits for found");
            CausalClient alice = run.client("alice", 1);
            run.put(alice, "lost", "");
            run.put(alice, "found", "");
            assertThat(DataCentres.get(glad)).hasToString("glad 3@2");
            assertThat(told).singleElement().extracting(Answer.Waiting::needs).hasToString("[found]");
            assertThat(bob.dependencies()).extracting(Dependency::key).containsExactly("glad");
        }
    }

    private static String events(Lines lines) {
        StringBuilder events = new StringBuilder();
        lines.all().stream()
                .filter(line -> line.contains(" at time "))
                .map(line -> line.replaceAll("from [0-9.]+:[0-9]+$", "from ADDRESS")
                        .replaceAll("after [0-9.]+ seconds", "after TIME seconds"))
                .forEach(line -> events.append(line).append('\n'));
        return events.toString();
    }
}
