package org.ftqueue.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Machine;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.GoldenAccessTest;
import org.ftqueue.internal.wire.GoldenChatTest;
import org.ftqueue.internal.wire.GoldenFramesTest;
import org.ftqueue.internal.wire.GoldenQueueTest;

/** One of each command, query and frame that a client can send; {@link EveryDecoderTest} sees to it that none is missing. */
public record EveryRequest(Machine machine, boolean isQuery, byte[] bytes) {

    public static List<EveryRequest> all() {
        List<EveryRequest> all = new ArrayList<>();
        add(all, Machine.QUEUE, false, GoldenQueueTest.commandNames());
        add(all, Machine.QUEUE, true, GoldenQueueTest.queryNames());
        add(all, Machine.CHAT, false, GoldenChatTest.commandNames());
        add(all, Machine.CHAT, true, GoldenChatTest.queryNames());
        add(all, Machine.ACCESS, false, GoldenAccessTest.commandNames());
        add(all, Machine.ACCESS, true, GoldenAccessTest.queryNames());
        return all;
    }

    private static void add(List<EveryRequest> all, Machine machine, boolean query, Stream<String> golden) {
        golden.map(Golden::bytes).forEach(bytes -> all.add(new EveryRequest(machine, query, bytes)));
    }

    /** Frames of clients; those of one kind may be several. */
    public static Collection<ClientFrame> frames() {
        return GoldenFramesTest.clientFrames().values();
    }

    /** As {@code docs/reference/protocol.md} writes it: {@code ASK_STATUS}. */
    public static String name(ClientFrame frame) {
        return frame.getClass()
                .getSimpleName()
                .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                .toUpperCase(java.util.Locale.ROOT);
    }
}
