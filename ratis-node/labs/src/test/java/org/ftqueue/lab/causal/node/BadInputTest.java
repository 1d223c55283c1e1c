package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.client.CausalOperator;
import org.ftqueue.lab.causal.client.RefusedException;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.lab.causal.wire.ToDataCentre;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What strangers send: one line each, to them and in the log, and nobody else notices. */
class BadInputTest {
    private static final SessionId SESSION = new SessionId(new Position(9, 0));
    private static final ToDataCentre CLIENT = new ToDataCentre.ClientHello(1, "mallory", SESSION);
    private static final String ALLOWED = "5 to " + FrameCodec.MAX_FRAME_BYTES + " is allowed";
    private static final String TURNS_AWAY = "server 1 rejects a connection from 127.0.0.1: ";

    @TempDir
    private Path data;

    private DataCentres run;
    private CausalClient bystander;

    @BeforeEach
    void start() throws Exception {
        run = new DataCentres(data, 3).start(1, 2);
        run.lines(1).await("accepting requests from server 2");
        bystander = run.client("bystander", 1);
    }

    @AfterEach
    void nobodyElseNoticed() throws Exception {
        Write write = run.put(bystander, "still", "here");
        assertThat(DataCentres.get(bystander.get("still"))).contains(write);
        run.awaitApplied(2, 1, write.number());
        assertThat(run.lines(1).all()).noneMatch(line -> line.contains("halts") || line.contains("is down"));
        run.close();
    }

    private void turnedAway(byte[] bytes, String why) throws Exception {
        try (RawPeer peer = new RawPeer(run.address(1)).say(bytes)) {
            assertThat(peer.goodbye()).isEqualTo(why);
        }
        assertThat(run.lines(1).await(why)).isEqualTo(TURNS_AWAY + why);
    }

    private void turnedAway(ToDataCentre frame, String why) throws Exception {
        turnedAway(RawPeer.bytes(frame), why);
    }

    private static ToDataCentre link(String name, int count, int from, int to) {
        return new ToDataCentre.LinkHello(1, name, count, from, to, 7);
    }

    @Test
    void bytesThatAreNoFrames() throws Exception {
        turnedAway(
                "GET / HTTP/1.1\r\nHost: here\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                "frame length is 1195725856, " + ALLOWED);
        byte[] damaged = RawPeer.bytes(CLIENT);
        damaged[damaged.length - 1] ^= 1;
        turnedAway(damaged, "frame is damaged: its CRC32C does not match");
        turnedAway(new byte[] {-1, -1, -1, -1}, "frame length is 4294967295, " + ALLOWED);
        try (RawPeer half = new RawPeer(run.address(1))) {
            half.say(new byte[] {0, 0, 0});
        }
    }

    @Test
    void framesThatAreOutOfPlace() throws Exception {
        turnedAway(new ToDataCentre.AskStatus(), "a connection begins with a hello, not with AskStatus");
        turnedAway(
                new ToDataCentre.OperatorHello(2), "it speaks version 2 of the protocol, this data centre version 1");
        turnedAway(
                new ToDataCentre.ClientHello(1, "\u001b[2J", SESSION),
                "a client's name has 1 to 64 printable characters");
        try (RawPeer peer = new RawPeer(run.address(1)).say(CLIENT, CLIENT)) {
            assertThat(peer.goodbye()).isEqualTo("a client must not send ClientHello");
        }
    }

    /** Whatever comes after the version, in whatever length. */
    @Test
    void hellosOfAnotherVersion() throws Exception {
        for (int type : new int[] {0x41, 0x42, 0x43}) {
            WireWriter hello = new WireWriter();
            int mark = FrameCodec.begin(hello, type);
            hello.u32(CausalCodec.MAGIC).u16(type).raw(new byte[type % 3]);
            FrameCodec.end(hello, mark);
            turnedAway(
                    hello.toByteArray(), "it speaks version " + type + " of the protocol, this data centre version 1");
        }
    }

    @Test
    void dataCentresThatDoNotBelongHere() throws Exception {
        turnedAway(link("other", 3, 3, 1), "a data centre of run other does not belong to run test");
        turnedAway(
                link("test", 4, 3, 1),
                "data centre 3 is configured for 4 data centres, this one for 3; give all the same configuration file");
        turnedAway(link("test", 3, 3, 2), "data centre 3 expects data centre 2 at this address, but this is 1");
        turnedAway(link("test", 3, 7, 1), "there is no other data centre 7; there are 1 to 3");
        turnedAway(link("test", 3, 1, 1), "there is no other data centre 1; there are 1 to 3");
        try (RawPeer twin = new RawPeer(run.address(1)).say(link("test", 3, 2, 1))) {
            assertThat(twin.goodbye())
                    .startsWith("data centre 2 is connected already, from 127.0.0.1:")
                    .endsWith("; does another process claim its id?");
        }
    }

    @Test
    void writesThatCannotBe() throws Exception {
        try (RawPeer peer = new RawPeer(run.address(1)).say(link("test", 3, 3, 1))) {
            assertThat(peer.hear()).isInstanceOf(FromDataCentre.Greeting.class);
            RequestId request = new RequestId(SESSION, 1);
            peer.say(new ToDataCentre.Replicate(new Write("k", "v", new Version(1, 2), 1, List.of(), request)));
            run.lines(1).await("server 3 sent a write of data centre 2");
            List<Dependency> nobody = List.of(new Dependency("k", new Version(1, 9), 1));
            peer.say(new ToDataCentre.Replicate(new Write("k", "v", new Version(2, 3), 1, nobody, request)));
            run.lines(1).await("depends on a data centre that does not exist");
            byte[] bytes = RawPeer.bytes(
                    new ToDataCentre.Replicate(new Write("k", "v", new Version(2, 3), 1, List.of(), request)));
            peer.say(impossible(bytes));
            assertThat(peer.goodbye()).isEqualTo("a Lamport time is 1 to 9007199254740992, not 0");
        }
        assertThat(run.status(1).figures().applied().get(3)).isZero();
    }

    /** The frame with Lamport time 0 and a CRC32C that is right. */
    private static byte[] impossible(byte[] frame) {
        CRC32C crc = new CRC32C();
        byte[] changed = frame.clone();
        // length 4, CRC32C 4, type 1, key 2, value 5: the last byte of the time is the eighth after them
        changed[4 + 4 + 1 + 2 + 5 + 7] = 0;
        crc.update(changed, 8, changed.length - 8);
        ByteBuffer.wrap(changed).putInt(4, (int) crc.getValue());
        return changed;
    }

    @Test
    void aClientFromTheFuture() throws Exception {
        List<Dependency> future = List.of(new Dependency("k", new Version(5, 2), 4));
        List<Dependency> nowhere = List.of(new Dependency("k", new Version(5, 9), 4));
        try (RawPeer peer = new RawPeer(run.address(1)).say(CLIENT)) {
            assertThat(peer.hear()).isEqualTo(new FromDataCentre.Welcome("test", 1, 3));
            peer.say(new ToDataCentre.Get("k", future));
            assertThat(refusal(peer)).startsWith("the client knows k 5@2, which is not at data centre 1 yet");
            peer.say(new ToDataCentre.Put(new RequestId(SESSION, 1), "k", "v", 0, nowhere));
            assertThat(refusal(peer)).isEqualTo("there is no data centre 9; there are 1 to 3");
            peer.say(new ToDataCentre.Put(new RequestId(SESSION, 1), "k", "v", Long.MAX_VALUE, List.of()));
            assertThat(refusal(peer)).startsWith("a client's Lamport time is 0 to ");
            peer.say(new ToDataCentre.Get("k", List.of()));
            assertThat(peer.hear()).isEqualTo(new FromDataCentre.Answered(new Answer.Absent("k")));
        }
    }

    private static String refusal(RawPeer peer) throws Exception {
        return ((Answer.Refused) ((FromDataCentre.Answered) peer.hear()).answer()).why();
    }

    @Test
    void whatAnOperatorOrAClientTypesWrong() throws Exception {
        assertThatThrownBy(() -> run.change(1, 1, new LinkChange.Cut()))
                .isInstanceOf(RefusedException.class)
                .hasMessage("no link leads from data centre 1 to 1; links lead to [2, 3]");
        assertThatThrownBy(() -> run.change(1, 9, new LinkChange.Heal())).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> run.put(bystander, "", "v"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("a key is 1 to 255 bytes");
        assertThatThrownBy(() -> run.put(bystander, "k", "v".repeat(70_000))).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> run.put(bystander, "k".repeat(300), "v")).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> DataCentres.get(CausalClient.connect(run.address(1), " ", DataCentres.PATIENCE)))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("a client's name has 1 to 64 printable characters");
        assertThat(DataCentres.get(CausalOperator.status(run.address(1), DataCentres.PATIENCE))
                        .clients())
                .isEqualTo(1);
    }

    @Test
    void aClientThatDoesNotReadHoldsUpNobodyAndGetsEverythingOnceItReads() throws Exception {
        int gets = 1_000;
        run.put(bystander, "long", "v".repeat(1 << 16));
        try (RawPeer peer = new RawPeer(run.address(1)).say(CLIENT)) {
            byte[] get = RawPeer.bytes(new ToDataCentre.Get("long", List.of()));
            for (int i = 0; i < gets; i++) {
                peer.say(get);
            }
            for (int i = 0; i < 20; i++) {
                run.put(bystander, "k", "v" + i);
            }
            assertThat(peer.hear()).isInstanceOf(FromDataCentre.Welcome.class);
            for (int i = 0; i < gets; i++) {
                assertThat(peer.hear()).isInstanceOf(FromDataCentre.Answered.class);
            }
        }
    }
}
