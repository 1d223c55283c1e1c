package org.ftqueue.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.DetailCodec;
import org.ftqueue.internal.wire.FrameAssemblerTest;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.GoldenAccessTest;
import org.ftqueue.internal.wire.GoldenChatTest;
import org.ftqueue.internal.wire.GoldenFramesTest;
import org.ftqueue.internal.wire.GoldenQueueTest;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.ftqueue.internal.wire.queue.BatchCodec;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.ScheduleCodec;
import org.ftqueue.internal.wire.queue.SqsCodec;

/** Everything that makes sense of bytes of strangers, with valid bytes to damage. */
enum Decoders {
    /** Type and body of a client's frame. */
    CLIENT_FRAME(
            "FrameCodec.decodeClient",
            bytes -> FrameCodec.decodeClient(new WireReader(bytes)),
            Decoders.clientFrames(),
            Decoders::body),
    /** Type and body of a node's frame. */
    NODE_FRAME(
            "FrameCodec.decodeNode",
            bytes -> FrameCodec.decodeNode(new WireReader(bytes)),
            GoldenFramesTest.nodeFrameNames(),
            Decoders::body),
    /** Frames in their stream. */
    STREAM("FrameAssembler.drain", Decoders::drain, Decoders.clientFrames(), UnaryOperator.identity()),
    COMMAND("QueueOps.decodeCommand", QueueOps::decodeCommand, GoldenQueueTest.commandNames()),
    QUERY("QueueOps.decodeQuery", QueueOps::decodeQuery, GoldenQueueTest.queryNames()),
    SQS_STORED("SqsCodec.decodeStored", SqsCodec::decodeStored, Stream.of("reply-sqs-stored")),
    SQS_RECEIVED(
            "SqsCodec.decodeReceived",
            SqsCodec::decodeReceived,
            Stream.of("reply-sqs-received", "reply-sqs-received-large")),
    SQS_STATUSES("SqsCodec.decodeStatuses", SqsCodec::decodeStatuses, Stream.of("reply-sqs-statuses")),
    SQS_LABELS("SqsCodec.decodeLabels", SqsCodec::decodeLabels, Stream.of("reply-sqs-labels")),
    SQS_DESCRIPTION("SqsCodec.decodeDescription", SqsCodec::decodeDescription, Stream.of("reply-sqs-queue")),
    NUMBER("QueueReplies.decodeNumber", QueueReplies::decodeNumber, Stream.of("reply-number")),
    ITEMS("QueueReplies.decodeItems", QueueReplies::decodeItems, Stream.of("reply-items")),
    PAGE("QueueReplies.decodePage", QueueReplies::decodePage, Stream.of("reply-page")),
    LIMITS("QueueReplies.decodeLimits", QueueReplies::decodeLimits, Stream.of("reply-limits")),
    LEASED_ITEMS("QueueReplies.decodeLeasedItems", QueueReplies::decodeLeasedItems, Stream.of("reply-leased-items")),
    REPLIES_OF_TRANSACTION("QueueReplies.decodeReplies", QueueReplies::decodeReplies, Stream.of("reply-transaction")),
    DETAILS("QueueReplies.decodeDetails", QueueReplies::decodeDetails, Stream.of("reply-details")),
    DETAILS_PAGE("QueueReplies.decodeDetailsPage", QueueReplies::decodeDetailsPage, Stream.of("reply-details-page")),
    DESCRIPTION(
            "QueueReplies.decodeDescription",
            QueueReplies::decodeDescription,
            Stream.of(
                    "reply-description",
                    "reply-description-jobs",
                    "reply-description-pace",
                    "reply-description-outcomes",
                    "reply-description-fair")),
    DESCRIPTIONS("QueueReplies.decodeDescriptions", QueueReplies::decodeDescriptions, Stream.of("reply-descriptions")),
    TAKEN(
            "ItemCodec.decodeTaken",
            ItemCodec::decodeTaken,
            Stream.of("reply-taken", "reply-taken-group", "reply-taken-expired")),
    ITEM_PAGE("ItemCodec.decodePage", ItemCodec::decodePage, Stream.of("reply-item-page")),
    PUSHED("ItemCodec.decodePushed", ItemCodec::decodePushed, Stream.of("reply-pushed")),
    GIVEN_BACK("ItemCodec.decodeGivenBack", ItemCodec::decodeGivenBack, Stream.of("reply-given-back")),
    STATES("ItemCodec.decodeStates", ItemCodec::decodeStates, Stream.of("reply-states")),
    ITEM_STATUS(
            "ItemCodec.decodeStatus",
            ItemCodec::decodeStatus,
            Stream.of("reply-item-done", "reply-item-member", "reply-item-checkpoints", "reply-item-cancelled")),
    BATCH("BatchCodec.decodeInfo", BatchCodec::decodeInfo, Stream.of("reply-batch", "reply-batch-blocked")),
    BATCHES("BatchCodec.decodePage", BatchCodec::decodePage, Stream.of("reply-batches")),
    GROUPS("GroupCodec.decodePage", GroupCodec::decodePage, Stream.of("reply-groups", "reply-groups-paused")),
    OUTBOXES("OutboxOps.decodeReport", OutboxOps::decodeReport, Stream.of("reply-outboxes")),
    GROUP_HOLD("GroupCodec.decodeHold", GroupCodec::decodeHold, Stream.of("reply-group-hold")),
    GROUP_STEP("GroupCodec.decodeStep", GroupCodec::decodeStep, Stream.of("reply-group-step")),
    SCHEDULES(
            "ScheduleCodec.decodePage",
            ScheduleCodec::decodePage,
            Stream.of("reply-schedules", "reply-schedules-paused")),
    CHAT_COMMAND("ChatCodec.decodeCommand", ChatCodec::decodeCommand, GoldenChatTest.commandNames()),
    CHAT_QUERY("ChatCodec.decodeQuery", ChatCodec::decodeQuery, GoldenChatTest.queryNames()),
    ACCESS_COMMAND("AccessCodec.decodeCommand", AccessCodec::decodeCommand, GoldenAccessTest.commandNames()),
    ACCESS_QUERY("AccessCodec.decodeQuery", AccessCodec::decodeQuery, GoldenAccessTest.queryNames()),
    ACCESS_KEYS("AccessCodec.decodeKeys", AccessCodec::decodeKeys, Stream.of("access-reply-keys")),
    ACCESS_REVOKED(
            "AccessCodec.decodeRevokedCertificates",
            AccessCodec::decodeRevokedCertificates,
            Stream.of("access-reply-revoked-certificates")),
    ACCESS_SESSIONS("AccessCodec.decodeSessions", AccessCodec::decodeSessions, Stream.of("access-reply-sessions")),
    ACCESS_CHAT("AccessCodec.decodeChatRules", AccessCodec::decodeChatRules, Stream.of("access-reply-chat-rules")),
    ACCESS_RULES("AccessCodec.decodeRules", AccessCodec::decodeRules, Stream.of("access-reply-rules")),
    STORED_CHAT(
            "AccessCodec.decodeStoredChatRules",
            AccessCodec::decodeStoredChatRules,
            Stream.of("access-reply-chat-rules")),
    SENT("ChatCodec.decodeSent", ChatCodec::decodeSent, Stream.of("chat-reply-sent")),
    ACCOUNT(
            "ChatCodec.decodeAccountInfo",
            ChatCodec::decodeAccountInfo,
            Stream.of("chat-reply-account", "chat-reply-account-password")),
    ACCOUNTS("ChatCodec.decodeAccountPage", ChatCodec::decodeAccountPage, Stream.of("chat-reply-accounts")),
    INBOX("ChatCodec.decodeInboxPage", ChatCodec::decodeInboxPage, Stream.of("chat-reply-inbox")),
    /** As it stands behind the opcode of a command. */
    LOGIN(
            "ChatCodec.decodeLogin",
            ChatCodec::decodeLogin,
            Stream.of("chat-log-out"),
            command -> Arrays.copyOfRange(command, 1, command.length)),
    /** Payload of a DATA datagram. */
    REQUESTS(
            "RequestList.decode",
            RequestList::decode,
            Stream.of("datagrams/data-open", "datagrams/data-commands", "datagrams/data-forwarded"),
            datagram -> inside(datagram, PacketCodec.DATA_OVERHEAD_BYTES)),
    /** All parts of a REPLY datagram. */
    REPLIES(
            "ReplyList.decode",
            ReplyList::decode,
            Stream.of("datagrams/reply-opened", "datagrams/reply-commands"),
            datagram -> inside(datagram, PacketCodec.REPLY_OVERHEAD_BYTES)),
    REJECTION_DETAILS("DetailCodec.decode", DetailCodec::decode, Stream.of("details")),
    CERTIFICATE_NOTE("CertificateNote.decode", CertificateNote::decode, Stream.of("certificate-note")),
    FOUNDING("Founding.decode", Founding::decode, Stream.of("founding", "founding-access-control")),
    LEVEL("LevelCodec.decode", LevelCodec::decode, Stream.of("level")),
    STATUS("StatusCodec.decodeStatus", StatusCodec::decodeStatus, Stream.of("reply-status")),
    MEMBERSHIP("StatusCodec.decodeMembership", StatusCodec::decodeMembership, Stream.of("reply-members")),
    DIGEST("StatusCodec.decodeDigest", StatusCodec::decodeDigest, Stream.of("reply-digest")),
    SPACE("SpaceCodec.decode", SpaceCodec::decode, Stream.of("reply-space")),
    DISK("DiskCodec.decode", DiskCodec::decode, Stream.of("reply-disk")),
    TRANSPORT("TransportCodec.decode", TransportCodec::decode, Stream.of("reply-transport")),
    CLOCKS("ClocksCodec.decode", ClocksCodec::decode, Stream.of("reply-clocks")),
    BACKUPS("BackupAges.decode", BackupAges::decode, Stream.of("reply-backups")),
    LOG_END("LogEndCodec.decode", LogEndCodec::decode, Stream.of("reply-log-end")),
    WORKERS("WorkerListCodec.decode", WorkerListCodec::decode, Stream.of("reply-workers")),
    COPY("StatusCodec.decodeCopy", StatusCodec::decodeCopy, Stream.of("reply-copy", "reply-copy-writing")),
    /** Log entries as they are in the log. */
    ENTRY("LogEntryCodec.decode", LogEntryCodec::decode, GoldenEntriesTest.names()),
    /** Log entries whose CRC32C is right, however wrong the rest is: what a bug of a writer would leave behind. */
    ENTRY_WITH_RIGHT_CRC(
            "LogEntryCodec.decode",
            bytes -> LogEntryCodec.decode(withCrc(bytes)),
            GoldenEntriesTest.names(),
            Decoders::withoutCrc);

    private static final int CRC_BYTES = 4;

    private final String method;
    private final Function<byte[], Object> decode;
    private final List<String> golden;
    private final List<byte[]> samples;

    Decoders(String method, Function<byte[], Object> decode, Stream<String> golden) {
        this(method, decode, golden, UnaryOperator.identity());
    }

    Decoders(String method, Function<byte[], Object> decode, Stream<String> golden, UnaryOperator<byte[]> prepare) {
        this.method = method;
        this.decode = decode;
        this.golden = golden.toList();
        this.samples = this.golden.stream().map(Golden::bytes).map(prepare).toList();
    }

    /** What it is called in the code, {@code Class.method}. */
    String method() {
        return method;
    }

    Object decode(byte[] bytes) {
        return decode.apply(bytes);
    }

    /** The golden files that it reads. */
    List<String> golden() {
        return golden;
    }

    /** Valid bytes, not to be changed. */
    List<byte[]> samples() {
        return samples;
    }

    private static Stream<String> clientFrames() {
        return Stream.concat(
                GoldenFramesTest.clientFrameNames(), Stream.of("forward-push", "forward-named", "forward-key"));
    }

    private static byte[] body(byte[] frame) {
        return GoldenFramesTest.body(frame).rest();
    }

    private static List<ClientFrame> drain(byte[] bytes) {
        List<ClientFrame> frames = new ArrayList<>();
        FrameAssemblerTest.holding(bytes).drain(body -> frames.add(FrameCodec.decodeClient(body)));
        return frames;
    }

    private static byte[] inside(byte[] datagram, int overheadBytes) {
        return new WireReader(datagram, overheadBytes - CRC_BYTES, datagram.length - overheadBytes).rest();
    }

    private static byte[] withoutCrc(byte[] entry) {
        return new WireReader(entry).raw(entry.length - CRC_BYTES, "entry");
    }

    static byte[] withCrc(byte[] body) {
        WireWriter out = new WireWriter().raw(body);
        return out.u32(out.crcFrom(0)).toByteArray();
    }
}
