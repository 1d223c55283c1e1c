package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Repair.Verdict;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A reply may have the code of a newer version in each enum; a command and stored data may not. */
class UnknownValuesTest {
    /** No enum has this code. */
    private static final String NEWER = "80";

    static Stream<Arguments> replies() {
        return Stream.of(
                reply(
                        newer("answer-rejected", "reason"),
                        Reason.UNKNOWN,
                        bytes -> rejection(bytes).reason()),
                reply(newer("goodbye", "reason"), Reason.UNKNOWN, bytes -> ((NodeFrame.Goodbye) frame(bytes)).reason()),
                reply(
                        newer("login-ended", "reason"),
                        Reason.UNKNOWN,
                        bytes -> ((NodeFrame.LoginEnded) frame(bytes)).why()),
                reply(
                        newer("datagrams/local-answer", "reason"),
                        Reason.UNKNOWN,
                        UnknownValuesTest::reasonOfLocalAnswer),
                reply(
                        newer("reply-item-done", "state"),
                        ItemState.UNKNOWN,
                        bytes -> JobOps.STATUS.decodeReply(bytes).state()),
                reply(
                        newer("reply-item-page", "state"),
                        ItemState.UNKNOWN,
                        bytes -> ItemOps.ITEMS.decodeReply(bytes).items().get(0).state()),
                reply(
                        hex("0002" + NEWER + "00"),
                        List.of(Optional.of(ItemState.UNKNOWN), Optional.empty()),
                        ItemOps.DELETE::decodeReply),
                reply(hex("0002" + NEWER + "02"), List.of(Verdict.UNKNOWN, Verdict.GONE), ItemOps.REPAIR::decodeReply),
                reply(
                        newer("reply-batch", "state"),
                        BatchInfo.State.UNKNOWN,
                        bytes -> JobOps.SHOW_BATCH.decodeReply(bytes).state()),
                reply(
                        newer("reply-groups", "held by"),
                        Optional.of(GroupInfo.Limit.UNKNOWN),
                        bytes -> GroupOps.LIST_GROUPS
                                .decodeReply(bytes)
                                .groups()
                                .get(0)
                                .heldBy()),
                reply(
                        newer("access-reply-chat-rules", "mode"),
                        ChatRules.Mode.UNKNOWN,
                        bytes -> AccessCodec.decodeChatRules(bytes).mode()),
                reply(
                        newer("access-reply-sessions", "kind of owner"),
                        List.of(Identity.Kind.OTHER),
                        UnknownValuesTest::kindsOfOwners),
                reply(hex(NEWER), WaitState.RETRY, bytes -> WaitState.of(new Outcome.Applied(Position.NONE, bytes))));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("replies")
    void aReplyIsDecoded(byte[] reply, Object expected, Function<byte[], Object> field) {
        assertThat(field.apply(reply)).isEqualTo(expected);
    }

    @Test
    void anUnknownReasonIsDefiniteAndKeepsItsHint() {
        Outcome.Rejected known = rejection(Golden.bytes("answer-rejected"));

        assertThat(rejection(newer("answer-rejected", "reason")))
                .isEqualTo(new Outcome.Rejected(known.position(), Reason.UNKNOWN, known.hint()));
        assertThat(Reason.UNKNOWN.passing()).isFalse();
    }

    static Stream<Arguments> commandsAndStoredData() {
        return Stream.of(
                strict("query-items", "state", QueueOps::decodeQuery),
                strict("access-set-chat-mode", "mode", AccessCodec::decodeCommand),
                strict("access-reply-chat-rules", "mode", AccessCodec::decodeStoredChatRules),
                strict("forward-named", "kind of caller", bytes -> FrameCodec.decodeClient(body(bytes))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("commandsAndStoredData")
    void aNodeRefusesIt(String golden, String field, Function<byte[], Object> decoder) {
        // The second is the code of the constants for unknown values.
        for (String code : List.of(NEWER, "ff")) {
            assertThatThrownBy(() -> decoder.apply(withCode(golden, field, code)))
                    .isInstanceOf(WireException.class)
                    .hasMessageContaining(" " + Integer.parseInt(code, 16));
        }
    }

    private static Arguments reply(byte[] reply, Object expected, Function<byte[], Object> field) {
        return arguments(reply, expected, field);
    }

    private static Arguments strict(String golden, String field, Function<byte[], Object> decoder) {
        return arguments(golden, field, decoder);
    }

    private static byte[] newer(String golden, String field) {
        return withCode(golden, field, NEWER);
    }

    /** Returns the bytes of a golden file, with this code as the last byte of the first line whose comment names the field. */
    private static byte[] withCode(String golden, String field, String code) {
        List<String> fields = new ArrayList<>();
        boolean found = false;
        for (String line : Golden.lines(golden)) {
            String bytes = line.split("#", -1)[0].replace(" ", "");
            boolean here = !found && !bytes.isEmpty() && line.contains("# " + field);
            fields.add(here ? bytes.substring(0, bytes.length() - 2) + code : bytes);
            found |= here;
        }
        assertThat(found).as("%s has the field %s", golden, field).isTrue();
        return hex(String.join("", fields));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    /** Skips length and CRC32C. */
    private static WireReader body(byte[] frame) {
        return new WireReader(frame, 8, frame.length - 8);
    }

    private static NodeFrame frame(byte[] bytes) {
        return FrameCodec.decodeNode(body(bytes));
    }

    private static Outcome.Rejected rejection(byte[] answer) {
        return (Outcome.Rejected) ((NodeFrame.Answer) frame(answer)).outcome();
    }

    private static Reason reasonOfLocalAnswer(byte[] datagram) {
        byte[] outcomes = Arrays.copyOfRange(
                datagram, PacketCodec.LOCAL_ANSWER_OVERHEAD_BYTES - Integer.BYTES, datagram.length - Integer.BYTES);
        return ((Outcome.Rejected) ReplyList.decode(outcomes).get(0)).reason();
    }

    private static List<Identity.Kind> kindsOfOwners(byte[] sessions) {
        return AccessCodec.decodeSessions(sessions).sessions().stream()
                .flatMap(session -> session.owner().stream())
                .map(Identity::kind)
                .limit(1)
                .toList();
    }
}
