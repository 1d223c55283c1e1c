package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.worker.UnreliableCluster;
import org.ftqueue.internal.worker.UnreliableCluster.Lost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whoever is told that an outcome is unknown can ask for it, whatever the client did meanwhile. */
class UnknownOutcomeTest {
    private static final int SEEDS = Integer.getInteger("ftq.client.seeds", 300);
    private static final Pop POP = new Pop(QUEUE, 1, false);
    private static final long DEADLINE_MILLIS = 1_000;
    private static final ClientOptions OPTIONS = ClientOptions.of(NodeAddress.parseList("127.0.0.1:1"))
            .withDeadline(Duration.ofMillis(DEADLINE_MILLIS))
            .withAttemptTimeout(Duration.ofMillis(300));

    @ParameterizedTest
    @EnumSource(names = {"COMMANDS", "ANSWERS_TO_COMMANDS"})
    void theNextCommandDoesNotTakeTheAnswerAway(Lost lost) {
        UnreliableCluster cluster = new UnreliableCluster();
        FtqClient client = cluster.client(OPTIONS);
        cluster.answered(client.submit(push("a", "b", "c")));
        cluster.lose(lost);
        Answer unknown = cluster.answered(client.submit(POP));
        cluster.lose(Lost.NOTHING);

        Answer next = cluster.answered(client.submit(push("d")));

        RequestId id = unknown.request().orElseThrow();
        assertThat(next.outcome()).isInstanceOf(Outcome.Applied.class);
        assertThat(next.request().orElseThrow().session()).isNotEqualTo(id.session());
        FtqClient other = cluster.client(OPTIONS);
        for (int again = 0; again < 2; again++) {
            assertThat(items(cluster.answered(other.ask(id, POP)))).containsExactly("a");
        }
        assertThat(items(cluster.answered(client.submit(new Pop(QUEUE, 9, false)))))
                .containsExactly("b", "c", "d");
    }

    @Test
    void whatWasSentBesideItKeepsItsAnswer() {
        UnreliableCluster cluster = new UnreliableCluster();
        FtqClient client = cluster.client(OPTIONS);
        cluster.answered(client.submit(push("a", "b", "c")));
        cluster.lose(Lost.COMMANDS);
        CompletableFuture<Answer> first = client.submit(POP);
        cluster.pass(DEADLINE_MILLIS / 2);
        CompletableFuture<Answer> second = client.submit(POP);
        cluster.pass(DEADLINE_MILLIS / 2 + 100);
        CompletableFuture<Answer> third = client.submit(POP);
        cluster.lose(Lost.NOTHING);
        cluster.pass(DEADLINE_MILLIS);

        assertThat(first.join().outcome()).isInstanceOf(Outcome.Unknown.class);
        assertThat(items(second.join())).containsExactly("b");
        assertThat(items(third.join())).containsExactly("c");
        RequestId id = first.join().request().orElseThrow();
        assertThat(items(cluster.answered(client.ask(id, POP)))).containsExactly("a");
    }

    /** Otherwise every operation would end in the same way. */
    @Test
    void aNodeThatIsSilentForLongerThanADeadlineIsLeftAllTheSame() {
        UnreliableCluster cluster = new UnreliableCluster();
        FtqClient client = cluster.client(OPTIONS.withAttemptTimeout(Duration.ofMillis(2 * DEADLINE_MILLIS)));
        cluster.answered(client.submit(push("a")));
        cluster.pauseConnectedNodes();

        Query size = new Query.Size(QUEUE);
        assertThat(cluster.answered(client.read(size)).outcome()).isInstanceOf(Outcome.Unknown.class);
        cluster.pass(DEADLINE_MILLIS + 100);

        assertThat(cluster.answered(client.read(size)).outcome()).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void manyOfThemLeaveFewSessionsOpen() {
        UnreliableCluster cluster = new UnreliableCluster();
        FtqClient client = cluster.client(OPTIONS);
        cluster.lose(Lost.ANSWERS_TO_COMMANDS);
        int hours = 2;
        for (int second = 0; second < hours * 3_600; second += 2) {
            assertThat(cluster.answered(client.submit(push("a"))).outcome()).isNotInstanceOf(Outcome.Applied.class);
            cluster.pass(DEADLINE_MILLIS);
        }

        assertThat(cluster.sessions()).isBetween(100, 100 + hours * 120 + 2);
        cluster.lose(Lost.NOTHING);
        cluster.pass(30_000);
        assertThat(cluster.answered(client.submit(push("b"))).outcome()).isInstanceOf(Outcome.Applied.class);
    }

    /** Items that were pushed are popped once or are still there, and those of one client take effect in its order. */
    @Test
    void whateverGoesWrongNothingIsLostOrGivenTwice() {
        for (long seed : Tier.seeds(SEEDS)) {
            UnreliableCluster cluster = new UnreliableCluster(seed);
            Random chance = new Random(-seed);
            FtqClient client = cluster.client(OPTIONS);
            List<Sent> all = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                QueueCommand command =
                        chance.nextBoolean() ? push("item " + i) : new Pop(QUEUE, 1 + chance.nextInt(2), false);
                all.add(new Sent(command, client.submit(command)));
                if (chance.nextInt(15) == 0) {
                    cluster.fail();
                }
                if (chance.nextInt(3) == 0) {
                    cluster.pass(chance.nextInt(1_500));
                }
            }
            cluster.heal();
            cluster.pass(5 * DEADLINE_MILLIS);
            check(seed, cluster, all);
        }
    }

    private record Sent(QueueCommand command, CompletableFuture<Answer> answer) {
        Outcome outcome() {
            return answer.join().outcome();
        }

        RequestId request() {
            return answer.join().request().orElseThrow();
        }
    }

    private static void check(long seed, UnreliableCluster cluster, List<Sent> all) {
        List<Sent> applied = new ArrayList<>(all);
        applied.removeIf(sent -> !(sent.outcome() instanceof Outcome.Applied));
        assertThat(applied)
                .as("seed %d: positions", seed)
                .extracting(sent -> ((Outcome.Applied) sent.outcome()).position())
                .isSortedAccordingTo(Comparator.<Position>naturalOrder());

        FtqClient asker = cluster.client(OPTIONS);
        all.stream()
                .filter(sent -> sent.outcome() instanceof Outcome.Unknown)
                .sorted(Comparator.comparing((Sent sent) -> sent.request().session())
                        .thenComparing(sent -> sent.request().number()))
                .forEach(sent -> {
                    Answer answer = cluster.answered(asker.ask(sent.request(), sent.command()));
                    assertThat(answer.outcome())
                            .as("seed %d: %s, asked again", seed, sent.request())
                            .matches(outcome -> outcome instanceof Outcome.Applied
                                    || outcome instanceof Outcome.Rejected refusal
                                            && refusal.reason() == Reason.QUEUE_EMPTY);
                    applied.add(new Sent(sent.command(), CompletableFuture.completedFuture(answer)));
                });
        Pop rest = new Pop(QUEUE, 100, false);
        applied.add(new Sent(rest, CompletableFuture.completedFuture(cluster.answered(asker.submit(rest)))));

        List<String> pushed = new ArrayList<>();
        List<String> popped = new ArrayList<>();
        for (Sent sent : applied) {
            if (sent.command() instanceof Push push) {
                push.items().forEach(item -> pushed.add(Item.text(item)));
            } else {
                popped.addAll(items(sent.answer().join()));
            }
        }
        assertThat(popped).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(pushed);
    }

    private static Push push(String... items) {
        return new Push(QUEUE, List.of(items).stream().map(Item::of).toList());
    }

    private static List<String> items(Answer answer) {
        return answer.outcome() instanceof Outcome.Applied applied
                ? Replies.items(applied).stream().map(Item::text).toList()
                : List.of();
    }
}
