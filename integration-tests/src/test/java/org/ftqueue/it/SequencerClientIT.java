package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.TestGroup;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What clients of a sequencer group are told when it does not answer, and what they can rely on then. */
@Tag("release")
class SequencerClientIT {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final Duration IMPATIENCE = Duration.ofSeconds(3);
    private static final int PAUSED = 1;

    @RegisterExtension
    final GroupScenario scenario = new GroupScenario();

    @Test
    void aRequestOfAStalledGroupIsUnknownAndIsDoneOnceWhateverIsAskedLater() throws Exception {
        TestGroup group = scenario.group(3).start();
        assertThat(scenario.ftq().run("queue", "create", "jobs").code()).isZero();
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(group.addresses()).withDeadline(IMPATIENCE))) {
            client.session().get(Waits.SECONDS, TimeUnit.SECONDS);
            group.pause(PAUSED);
            int item = 0;
            Answer last;
            do {
                last = push(client, ++item);
            } while (last.outcome() instanceof Outcome.Applied);
            assertThat(item)
                    .as("one of three in a row meets the turn of the paused member")
                    .isBetween(1, 3);
            assertThat(last.outcome()).isInstanceOf(Outcome.Unknown.class);

            Ended stalled = scenario.ftq().run("--deadline", "2s", "queue", "size", "jobs");
            assertThat(stalled.code()).isEqualTo(4);
            assertThat(stalled.err())
                    .contains("the group is blocked", "not answering: " + PAUSED)
                    .hasLineCount(1);

            group.resume(PAUSED);
            assertThat(push(client, 9).outcome()).isInstanceOf(Outcome.Applied.class);
            String request = last.request().orElseThrow().toString();
            for (int again = 0; again < 2; again++) {
                assertThat(scenario.ftq().run("--request-id", request, "queue", "push", "jobs", "" + item))
                        .isEqualTo(new Ended(0, "", ""));
            }
            assertThat(scenario.ftq()
                            .run("queue", "pop", "jobs", "--count", "10")
                            .out())
                    .isEqualTo("1\n2\n3\n".substring(0, 2 * item) + "9\n");
        }
    }

    private static Answer push(FtqClient client, int item) throws Exception {
        return client.submit(new QueueCommand.Push(JOBS, List.of(Item.of(item))))
                .get(Waits.SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aFileKeepsItsOrderWhileDatagramsAreLost() throws Exception {
        scenario.group(
                        3,
                        "--loss=0.2",
                        "--duplicate=0.1",
                        "--reorder=0.1",
                        "--direction=in",
                        "--seed=" + scenario.seed())
                .start();
        String lines = IntStream.rangeClosed(1, 3_000)
                .mapToObj(i -> "%080d\n".formatted(i))
                .collect(Collectors.joining());
        Path file = Files.writeString(scenario.home().resolve("items.txt"), lines);
        scenario.ftq().run("queue", "create", "jobs");

        assertThat(scenario.ftq().run("queue", "push", "jobs", "--file", file.toString()))
                .isEqualTo(new Ended(0, "", ""));

        // One reply of many datagrams.
        assertThat(scenario.ftq().run("queue", "pop", "jobs", "--count", "3000").out())
                .isEqualTo(lines);
    }

    @Test
    void aClientOfARestartedGroupIsToldAndGoesOn() throws Exception {
        TestGroup group = scenario.group(3).start();
        try (FtqClient client = FtqClient.connect(ClientOptions.of(group.addresses()))) {
            client.create(Label.of("jobs")).get(Waits.SECONDS, TimeUnit.SECONDS);
            for (int member = 0; member < 3; member++) {
                group.kill(member);
            }
            CompletableFuture<Long> sent = client.push(JOBS, List.of(Item.of(1)));
            group.start();

            assertThat(sent).failsWithin(Waits.TIMEOUT).withThrowableThat().withMessageContaining("restarted");
            assertThat(client.create(Label.of("other")).get(Waits.SECONDS, TimeUnit.SECONDS))
                    .isEqualTo(1);
        }
    }
}
