package org.ftqueue.ordering.raft.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.bytes;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.names;

import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.awaitility.Awaitility;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node gets a chunk from any member that has a good copy, without a leader, and gives chunks to members only. */
@Timeout(Waits.TEST_SECONDS)
class ChunkFetcherTest {
    private static final int LENGTH = 100;
    private static final List<ChunkName> CHUNKS = names(1, 3, LENGTH);
    private static final ChunkName FIRST = CHUNKS.get(0);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private PlayedGroup group;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        group = new PlayedGroup(directory);
        group.leader = null;
        for (String id : NODES) {
            group.node(id).put(CHUNKS);
            group.node(id).store.repairFrom(group.node(id).exchange::repair);
        }
    }

    @AfterEach
    void stop() {
        group.close();
    }

    private static Messages.Pull pull(List<Source> sources, long snapshotBytes) {
        return new Messages.Pull(Messages.Stage.LAST_ROUND, sources, CHUNKS, new Messages.Range(1, 3), snapshotBytes);
    }

    private byte[] fetch() {
        return group.node("n1").exchange.repair(FIRST).join();
    }

    @Test
    void differentDamageOnAllThreeNodesLosesNothing() throws Exception {
        for (int good = 0; good < 3; good++) {
            group.node(NODES.get((good + 1) % 3)).damage(CHUNKS.get(good));
            group.node(NODES.get((good + 2) % 3)).damage(CHUNKS.get(good));
        }

        for (String id : NODES) {
            for (ChunkName name : CHUNKS) {
                assertThat(group.node(id).store.read(name).get()).isEqualTo(bytes(name.number(), LENGTH));
                Awaitility.await().until(() -> group.node(id).store.has(name));
                assertThat(group.node(id).store.readHere(name)).isEqualTo(bytes(name.number(), LENGTH));
            }
        }
    }

    @Test
    void aSilentNodeIsPassedAndThenAskedLast() {
        AtomicInteger timeouts = new AtomicInteger();
        group.link = (from, to, request, delivery) -> {
            if (to.equals("n2")) {
                timeouts.incrementAndGet();
                throw new SocketTimeoutException();
            }
            return delivery.run();
        };

        for (int i = 0; i < 6; i++) {
            assertThat(fetch()).isEqualTo(bytes(1, LENGTH));
        }

        assertThat(timeouts).hasValue(1);
    }

    @Test
    void anAnswerThatIsChangedOrCutOnTheWayIsNotTaken() {
        for (ByteString wrong : List.of(
                ChunkServer.COPY.concat(ByteString.copyFrom(bytes(2, LENGTH))),
                ChunkServer.COPY.concat(ByteString.copyFrom(bytes(1, LENGTH - 1))),
                ByteString.EMPTY)) {
            group.link = (from, to, request, delivery) -> wrong;
            assertThatThrownBy(this::fetch).hasMessageEndingWith("and n2, n3 cannot be asked");
            group.link = (from, to, request, delivery) -> to.equals("n2") ? wrong : delivery.run();
            assertThat(fetch()).isEqualTo(bytes(1, LENGTH));
        }
    }

    @Test
    void aRepairThatIsInterruptedIsMadeLater() throws Exception {
        PlayedGroup.Node n1 = group.node("n1");
        n1.damage(FIRST);
        group.link = (from, to, request, delivery) -> {
            delivery.run();
            throw new SocketException("Connection reset");
        };
        assertThatThrownBy(() -> n1.store.read(FIRST).join()).hasMessageContaining("n2, n3 cannot be asked");

        group.link = (from, to, request, delivery) -> delivery.run();
        Awaitility.await().until(() -> {
            n1.store.look();
            return n1.store.has(FIRST);
        });

        assertThat(group.restart(group.stop("n1")).store.readHere(FIRST)).isEqualTo(bytes(1, LENGTH));
    }

    @Test
    void aNodeWithoutACopySaysSoAndAsksNobody() {
        ChunkName lost = names(4, 4, LENGTH).get(0);
        List<String> calls = new CopyOnWriteArrayList<>();
        group.link = (from, to, request, delivery) -> {
            calls.add(from + " asks " + to);
            return delivery.run();
        };

        assertThatThrownBy(() -> group.node("n1").exchange.repair(lost).join())
                .hasMessageEndingWith("no other node has a valid copy of chunk " + lost);

        assertThat(calls).containsExactlyInAnyOrder("n1 asks n2", "n1 asks n3");
    }

    @Test
    void aNodeThatIsNoMemberIsRefusedAndCannotAdmitItself() throws IOException {
        RaftPeerId stranger = RaftPeerId.valueOf("n4");
        for (Messages.Request request :
                List.of(new Messages.Report(List.of(stranger)), new Messages.Fetch(CHUNKS), pull(List.of(), 0))) {
            assertThatThrownBy(() -> group.node("n1").exchange.answer(stranger, Messages.encode(request)))
                    .hasMessage("n4 is not a member of the cluster, as far as n1 knows");
        }
    }

    @Test
    void messagesAreBounded() throws IOException {
        ChunkExchange n1 = group.node("n1").exchange;
        RaftPeerId n2 = RaftPeerId.valueOf("n2");
        ByteString tooLong = Messages.encode(new Messages.Fetch(names(1, 2, 1 << 20)));
        ByteString tooMany = Messages.encode(new Messages.Fetch(Collections.nCopies(Messages.MAX_NAMES + 1, FIRST)));
        ByteString pull = Messages.encode(pull(List.of(new Source(PlayedGroup.peer("n2"), true)), 0));

        assertThatThrownBy(() -> n1.answer(n2, tooLong)).hasMessageContaining("2097152 bytes is too long");
        assertThatThrownBy(() -> n1.answer(n2, tooMany)).hasMessageContaining("it must be from 0 to 8192");
        assertThatThrownBy(() -> n1.answer(n2, Messages.encode(pull(List.of(), -1))))
                .hasMessageEndingWith("is -1; it must not be negative");
        for (int length = 0; length < pull.size(); length++) {
            ByteString cut = pull.substring(0, length);
            assertThatThrownBy(() -> n1.answer(n2, cut)).hasMessage("a message about chunks ends early");
        }
    }
}
