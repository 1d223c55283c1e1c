package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Position;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.record.RecordForm;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.lab.causal.wire.ToDataCentre;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What one visitor can cost a data centre is bounded. */
class ConnectionLimitsTest {
    private static final ToDataCentre OPERATOR = new ToDataCentre.OperatorHello(1);
    private static final ToDataCentre CLIENT =
            new ToDataCentre.ClientHello(1, "mallory", new SessionId(new Position(9, 0)));
    private static final int ROUNDS = 20;

    @TempDir
    private Path data;

    private DataCentres start(int connections, long helloMillis) {
        DataCentres run = new DataCentres(data, 1);
        run.start(1, new ConnectionLimits(connections, helloMillis), UnaryOperator.identity());
        return run;
    }

    @Test
    void oneConnectionTooManyIsTurnedAwayAndThereIsRoomWhenOneHasGone() throws Exception {
        try (DataCentres run = start(2, 10_000);
                RawPeer stays = welcome(run)) {
            RawPeer goes = welcome(run);
            try (RawPeer third = new RawPeer(run.address(1))) {
                assertThat(third.goodbye()).isEqualTo("there are 2 connections already");
            }
            run.lines(1).await("rejects a connection from 127.0.0.1: there are 2 connections already");
            goes.close();
            FromDataCentre answer = new FromDataCentre.Goodbye("");
            for (long deadline = System.nanoTime() + DataCentres.PATIENCE.toNanos();
                    answer instanceof FromDataCentre.Goodbye && System.nanoTime() - deadline < 0; ) {
                try (RawPeer next = new RawPeer(run.address(1)).say(OPERATOR)) {
                    answer = next.hear();
                }
            }
            assertThat(answer).isInstanceOf(FromDataCentre.Welcome.class);
            assertThat(stays.say(new ToDataCentre.AskStatus()).hear()).isInstanceOf(FromDataCentre.Status.class);
        }
    }

    private static RawPeer welcome(DataCentres run) throws IOException {
        RawPeer peer = new RawPeer(run.address(1)).say(OPERATOR);
        assertThat(peer.hear()).isInstanceOf(FromDataCentre.Welcome.class);
        return peer;
    }

    @Test
    void whoSaysNothingIsTurnedAwayAndWhoSaidHelloMayBeSilent() throws Exception {
        try (DataCentres run = start(1_000, 1_000);
                RawPeer polite = welcome(run);
                RawPeer silent = new RawPeer(run.address(1))) {
            assertThat(silent.goodbye()).isEqualTo("it did not say hello in 1000 ms");
            assertThat(polite.say(new ToDataCentre.AskStatus()).hear()).isInstanceOf(FromDataCentre.Status.class);
        }
    }

    @Test
    void thereAreLimitsWithoutBeingAskedFor() {
        assertThat(ConnectionLimits.USUAL).isEqualTo(new ConnectionLimits(1_000, 10_000));
    }

    @Test
    void aClientThatDoesNotReadIsAskedNoFurther() throws Exception {
        int gets = 1_000;
        try (DataCentres run = start(10, 10_000);
                RawPeer mallory = new RawPeer(run.address(1)).say(CLIENT)) {
            CausalClient bystander = run.client("bystander", 1);
            run.put(bystander, "long", "v".repeat(1 << 16));
            byte[] get = RawPeer.bytes(new ToDataCentre.Get("long", List.of()));
            for (int i = 0; i < gets; i++) {
                mallory.say(get);
            }
            long before;
            long answered = answered(run);
            do {
                before = answered;
                rounds(run, bystander);
                answered = answered(run);
            } while (answered != before);
            // What the sockets of both ends hold, and a megabyte of this process.
            assertThat(answered).isPositive().isLessThan(gets / 2);
        }
    }

    private static long answered(DataCentres run) throws IOException {
        return Files.readAllLines(run.directory(1).resolve(RecordForm.FILE)).stream()
                .filter(line -> line.contains("\"get\"") && line.contains("mallory"))
                .count();
    }

    /** Turns of the event thread. */
    private static void rounds(DataCentres run, CausalClient client) throws Exception {
        for (int i = 0; i < ROUNDS; i++) {
            run.put(client, "round", "");
        }
    }

    @Test
    void anOperatorWhoIsRefusedAndDoesNotReadIsHeardNoFurther() throws Exception {
        long most = 24L << 20;
        try (DataCentres run = start(10, 10_000)) {
            CausalClient bystander = run.client("bystander", 1);
            NodeAddress address = run.address(1);
            try (SocketChannel mallory = SocketChannel.open(new InetSocketAddress(address.host(), address.port()))) {
                mallory.write(ByteBuffer.wrap(RawPeer.bytes(OPERATOR)));
                mallory.configureBlocking(false);
                ByteBuffer flood = flood(new ToDataCentre.ChangeLink(9, new LinkChange.Heal()));
                long taken = 0;
                for (boolean stuck = false; !stuck && taken < most; ) {
                    long before = taken;
                    taken += take(mallory, flood);
                    if (taken == before) {
                        rounds(run, bystander);
                        taken += take(mallory, flood);
                        stuck = taken == before;
                    }
                }
                assertThat(taken).isLessThan(most);
            }
        }
    }

    private static ByteBuffer flood(ToDataCentre frame) {
        byte[] bytes = RawPeer.bytes(frame);
        ByteBuffer flood = ByteBuffer.allocate(bytes.length * 10_000);
        while (flood.hasRemaining()) {
            flood.put(bytes);
        }
        return flood.flip();
    }

    private static long take(SocketChannel channel, ByteBuffer flood) throws IOException {
        if (!flood.hasRemaining()) {
            flood.rewind();
        }
        return channel.write(flood);
    }
}
