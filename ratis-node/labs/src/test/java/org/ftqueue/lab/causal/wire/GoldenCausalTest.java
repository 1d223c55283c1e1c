package org.ftqueue.lab.causal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.CausalReplica;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Held;
import org.ftqueue.lab.causal.PeerMessage;
import org.ftqueue.lab.causal.Prerequisite;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every frame is exactly the bytes of its golden file, in both directions. */
class GoldenCausalTest {
    private static final SessionId SESSION = new SessionId(new Position(5, 0));
    private static final Write LOST =
            new Write("lost", "gone", new Version(1, 1), 1, List.of(), new RequestId(SESSION, 1));
    private static final List<Dependency> SEEN = List.of(LOST.asDependency());
    private static final Write FOUND =
            new Write("found", "here", new Version(2, 1), 2, SEEN, new RequestId(SESSION, 2));
    private static final Write GLAD = new Write(
            "glad", "so am I", new Version(3, 2), 1, List.of(), new RequestId(new SessionId(new Position(6, 0)), 1));
    private static final long LOG = 0x0011223344556677L;
    private static final LinkDelay SLOW = LinkDelay.parse("1s..5s");

    /** By the names of their files. */
    private static final Map<String, Object> FRAMES = frames();

    private static Map<String, Object> frames() {
        Map<String, Object> frames = new TreeMap<>();
        frames.put("causal/link-hello", new ToDataCentre.LinkHello(1, "demo", 3, 1, 3, LOG));
        frames.put("causal/client-hello", new ToDataCentre.ClientHello(1, "alice", SESSION));
        frames.put("causal/operator-hello", new ToDataCentre.OperatorHello(1));
        frames.put("causal/replicate", new ToDataCentre.Replicate(FOUND));
        frames.put("causal/put", new ToDataCentre.Put(FOUND.request(), "found", "here", 1, SEEN));
        frames.put("causal/get", new ToDataCentre.Get("found", SEEN));
        frames.put("causal/board", new ToDataCentre.Board(List.of()));
        frames.put("causal/change-link-delay", new ToDataCentre.ChangeLink(3, new LinkChange.Delay(SLOW)));
        frames.put("causal/change-link-cut", new ToDataCentre.ChangeLink(3, new LinkChange.Cut()));
        frames.put("causal/change-link-heal", new ToDataCentre.ChangeLink(3, new LinkChange.Heal()));
        frames.put("causal/ask-status", new ToDataCentre.AskStatus());

        Map<Integer, Long> through = Map.of(1, 2L, 2, 1L, 3, 0L);
        frames.put("causal/welcome", new FromDataCentre.Welcome("demo", 2, 3));
        frames.put(
                "causal/greeting",
                new FromDataCentre.Greeting(
                        new PeerMessage.Greeting(
                                new Held(2, List.of(4L)), new PeerMessage.Applied(Map.of(1, 1L, 2, 0L, 3, 0L))),
                        LOG));
        frames.put("causal/applied", new FromDataCentre.Applied(new PeerMessage.Applied(through)));
        frames.put("causal/written", new FromDataCentre.Answered(new Answer.Written(LOST)));
        frames.put(
                "causal/waiting",
                new FromDataCentre.Answered(
                        new Answer.Waiting(GLAD, List.of(LOST.asDependency(), new Prerequisite("found")))));
        frames.put("causal/value", new FromDataCentre.Answered(new Answer.Value(LOST, false)));
        frames.put("causal/absent", new FromDataCentre.Answered(new Answer.Absent("found")));
        frames.put("causal/refused", new FromDataCentre.Answered(new Answer.Refused("no")));
        frames.put(
                "causal/board-part",
                new FromDataCentre.BoardPart(
                        List.of(new Answer.Value(LOST, true), new Answer.Value(FOUND, false)), true));
        frames.put(
                "causal/status",
                new FromDataCentre.Status(new DataCentreStatus(
                        "demo",
                        1,
                        3,
                        new CausalReplica.Figures(7, 1, 2, through),
                        List.of(
                                new LinkStatus(2, LinkStatus.State.UP, LinkDelay.NONE, 0),
                                new LinkStatus(3, LinkStatus.State.CUT, SLOW, 0)),
                        List.of(2),
                        1)));
        frames.put("causal/goodbye", new FromDataCentre.Goodbye("full"));
        return frames;
    }

    static Set<String> names() {
        return FRAMES.keySet();
    }

    /** With the decoder of the direction in which this frame goes. */
    static Object decode(String name, byte[] body) {
        WireReader in = new WireReader(body);
        return FRAMES.get(name) instanceof ToDataCentre ? CausalCodec.decode(in) : AnswerCodec.decode(in);
    }

    @ParameterizedTest
    @MethodSource("names")
    void aFrameIsItsGoldenBytes(String name) {
        WireWriter out = new WireWriter();
        if (FRAMES.get(name) instanceof ToDataCentre question) {
            CausalCodec.encode(out, question);
        } else {
            AnswerCodec.encode(out, (FromDataCentre) FRAMES.get(name));
        }
        assertThat(out.toByteArray()).containsExactly(Golden.bytes(name));
        assertThat(decode(name, body(name))).isEqualTo(FRAMES.get(name));
    }

    @Test
    void everyGoldenFileIsRead() {
        assertThat(names()).containsExactlyElementsOf(Golden.causal());
    }

    @Test
    void everyWordHasAGoldenFile() {
        assertThat(FRAMES.values().stream().map(Object::getClass))
                .contains(ToDataCentre.class.getPermittedSubclasses())
                .contains(FromDataCentre.class.getPermittedSubclasses());
    }

    /** Type and body of the one frame in a golden file, its CRC32C checked. */
    static byte[] body(String name) {
        byte[] frame = Golden.bytes(name);
        List<byte[]> bodies = new ArrayList<>();
        FrameAssembler assembler = new FrameAssembler();
        System.arraycopy(frame, 0, assembler.room(frame.length), assembler.writeAt(), frame.length);
        assembler.added(frame.length);
        assembler.drain(body -> bodies.add(body.rest()));
        assertThat(bodies).hasSize(1);
        return bodies.get(0);
    }
}
