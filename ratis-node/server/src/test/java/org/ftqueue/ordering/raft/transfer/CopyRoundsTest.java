package org.ftqueue.ordering.raft.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.bytes;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.file;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.names;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.peer;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.transfer.Messages.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower gets the chunks of a snapshot. n1 and n2 have them; n3 is behind, and n4 is new. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class CopyRoundsTest {
    /** Two are fetched together. */
    private static final int LENGTH = 200 << 10;

    private static final List<ChunkName> OLD = names(1, 4, LENGTH);
    private static final List<ChunkName> NEW = names(5, 8, LENGTH);
    private static final List<ChunkName> ALL =
            Stream.concat(OLD.stream(), NEW.stream()).toList();

    private PlayedGroup group;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        group = new PlayedGroup(directory);
        for (String id : List.of("n1", "n2")) {
            group.node(id).put(OLD);
            group.node(id).put(NEW);
        }
        group.snapshot(OLD);
    }

    @AfterEach
    void stop() {
        group.close();
    }

    private static boolean isPull(Messages.Request request, Stage stage) {
        return request instanceof Messages.Pull pull && pull.stage() == stage;
    }

    private void assertHas(String id, List<ChunkName> names) throws IOException {
        for (ChunkName name : names) {
            assertThat(group.node(id).store.readHere(name)).isEqualTo(bytes(name.number(), name.length()));
        }
    }

    /**
     * Each round has one pull and two fetches. From the given message on nothing arrives, then the victim starts again on what a kill
     * leaves. When the follower has caught up, the disks of the others are lost.
     */
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void eitherSideIsKilledAtEachMessageAndNothingIsFetchedTwice(String victim) throws IOException {
        for (int arriving = 0; arriving < 6; arriving++) {
            group.stop("n3");
            group.start("n3");
            group.snapshot(OLD);
            AtomicInteger left = new AtomicInteger(arriving);
            List<ChunkName> fetched = new CopyOnWriteArrayList<>();
            group.link = (from, to, request, delivery) -> {
                if (left.getAndDecrement() <= 0) {
                    throw new SocketException("Connection reset");
                }
                if (request instanceof Messages.Fetch fetch) {
                    fetched.addAll(fetch.names());
                }
                return delivery.run();
            };
            AtomicInteger looks = new AtomicInteger();
            SnapshotInfo first = group.newest();
            group.snapshot(ALL);
            // The newer snapshot appears after the first pull.
            assertThatThrownBy(() -> group.node("n1")
                            .exchange
                            .copyTo(
                                    peer("n3"),
                                    () -> looks.getAndIncrement() < 2 ? first : group.newest(),
                                    () -> true,
                                    chosen -> {}))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> group.node("n3").exchange.requireDurable(file(group.newest())))
                    .hasMessageStartingWith("it takes no snapshot before it has chunk ");

            group.kill(victim);
            left.set(Integer.MAX_VALUE);
            group.catchUp("n3");

            assertThat(fetched).as("after %d messages", arriving).containsExactlyInAnyOrderElementsOf(ALL);
            assertHas("n3", ALL);
        }
        group.stop("n2");
        group.stop("n1");
        group.start("n1");
        group.leader = "n3";
        group.start("n2");
        group.catchUp("n1");
        assertHas("n1", ALL);
    }

    @Test
    void moreChunksThanOneMessageNamesComeFromBothNodes() throws IOException {
        List<ChunkName> many = names(9, 9 + Messages.MAX_NAMES, 200);
        group.node("n1").put(many);
        group.node("n2").put(many);
        group.snapshot(many);
        List<String> asked = new CopyOnWriteArrayList<>();
        group.link = (from, to, request, delivery) -> {
            if (request instanceof Messages.Fetch) {
                asked.add(to);
            }
            return delivery.run();
        };

        group.catchUp("n3");

        assertHas("n3", many);
        assertThat(asked).contains("n1", "n2").hasSizeLessThan(10);
    }

    @Test
    void aDrainFreesTheLeadersDiskInAnEarlyRoundButNotInTheLast() throws IOException {
        group.stop("n2");
        ChunkStore leader = group.node("n1").store;
        AtomicBoolean drained = new AtomicBoolean();
        List<Boolean> kept = new ArrayList<>();
        group.link = (from, to, request, delivery) -> {
            if (isPull(request, Stage.EARLY_ROUND) && !drained.getAndSet(true)) {
                leader.keepFor(List.of(group.snapshot(NEW)));
                leader.sweep();
                kept.add(leader.has(OLD.get(0)));
            } else if (isPull(request, Stage.LAST_ROUND_BEGINS)) {
                group.snapshot(List.of());
                leader.keepFor(List.of(new ChunkList(8, List.of())));
                leader.sweep();
                kept.add(leader.has(NEW.get(0)));
            }
            return delivery.run();
        };

        assertThat(file(group.catchUp("n3")).chunks().names()).isEqualTo(NEW);

        assertHas("n3", NEW);
        leader.sweep();
        kept.add(leader.has(NEW.get(0)));
        assertThat(kept).containsExactly(false, true, false);
    }

    @Test
    void aMemberRestoresTheQuorumWithoutAChunkThatOnlyADeadNodeHasAndGetsItLater() throws IOException {
        ChunkName damaged = OLD.get(1);
        group.node("n1").damage(damaged);
        PlayedGroup.Node n2 = group.stop("n2");
        PlayedGroup.Node n3 = group.node("n3");

        SnapshotInfo installed = group.catchUp("n3");

        assertThat(OLD.stream().filter(n3.store::has)).hasSize(3).doesNotContain(damaged);
        n3.store.require(file(installed).chunks());
        assertThat(n3.store.figures().someMissing()).containsExactly(damaged.toString());
        n3.store.repairFrom(n3.exchange::repair);
        group.restart(n2);
        Awaitility.await().until(() -> {
            n3.store.look();
            return n3.store.has(damaged);
        });
    }

    /** Only n3 cannot fetch from that node, and the third one has no good copy. */
    @ParameterizedTest
    @CsvSource({"n1, n2", "n2, n1"})
    void aChunkIsNotLeftOutWhileTheLeaderOrANodeThatItReachesMayHaveIt(String good, String bad) throws IOException {
        ChunkName chunk = OLD.get(1);
        group.node(bad).damage(chunk);
        group.link = (from, to, request, delivery) -> {
            if (from.equals("n3") && to.equals(good)) {
                throw new SocketException("Connection reset");
            }
            return delivery.run();
        };

        assertThatThrownBy(() -> group.catchUp("n3"))
                .hasMessage("no node that answers has a valid copy of chunk " + chunk + ", and " + good
                        + " cannot be asked; start that node, or remove it from the cluster");
        assertThatThrownBy(() -> group.node("n3").exchange.requireDurable(file(group.newest())))
                .hasMessage("it takes no snapshot before it has chunk " + chunk);
    }

    @Test
    void aChunkOfWhichNoMemberHasACopyIsLeftOut() throws IOException {
        ChunkName lost = OLD.get(1);
        group.node("n1").damage(lost);
        group.node("n2").damage(lost);

        group.catchUp("n3");

        assertThat(OLD.stream().filter(group.node("n3").store::has)).hasSize(3).doesNotContain(lost);
    }

    @Test
    void aSnapshotWithoutChunksCausesNoMessage() throws IOException {
        group.snapshot(List.of());
        group.link = (from, to, request, delivery) -> {
            throw new AssertionError("a node of 0.2.0 would not understand " + request);
        };

        assertThat(group.catchUp("n3")).isEqualTo(group.newest());
    }

    private BacklogCopy add(String... leaving) throws IOException {
        return group.node("n1")
                .exchange
                .copyAhead(
                        peer("n4"), Stream.of(leaving).map(RaftPeerId::valueOf).toList(), group::newest);
    }

    @Test
    void aNewNodeMayFetchFromEveryMemberWhileItIsBeingAdded() throws IOException {
        group.node("n1").damage(OLD.get(0));
        PlayedGroup.Node n4 = group.start("n4");

        assertThat(add().end().join()).isEmpty();

        assertHas("n4", OLD);
        group.clock.advance(Duration.ofNanos(Joiners.ADMITTED_NANOS + 1));
        for (String member : List.of("n1", "n2")) {
            assertThatThrownBy(() -> n4.call(peer(member), Messages.encode(new Messages.Fetch(OLD)), 1))
                    .hasMessageContaining("n4 is not a member");
        }
    }

    @Test
    void aLostChunkDoesNotWaitForTheNodeThatIsBeingReplaced() throws IOException {
        group.node("n1").damage(OLD.get(0));
        group.stop("n2");
        group.start("n4");

        assertThat(add().end().join()).get().asString().contains("n2 cannot be asked");
        assertThat(add("n2").end().join()).isEmpty();

        group.catchUp("n4");
        assertHas("n4", OLD.subList(1, 4));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyGoesOnForHoursWhileSomebodyAsksForItsProgress(boolean asking) throws IOException {
        group.start("n4");
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        group.link = (from, to, request, delivery) -> {
            if (request instanceof Messages.Pull) {
                begun.complete(null);
                released.join();
            }
            return delivery.run();
        };
        BacklogCopy copy = add();
        begun.join();

        for (int second = 0; second < 10_000; second++) {
            group.clock.advance(Duration.ofSeconds(1));
            if (asking) {
                assertThat(copy.progress().totalBytes()).isEqualTo(4L * LENGTH);
            }
        }
        released.complete(null);

        assertThat(copy.end().join()).isEqualTo(asking ? Optional.empty() : Optional.of("the copying was stopped"));
    }
}
