package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.edge.grpc.GrpcCall;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.ChatGrpc.ChatBlockingStub;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.LogInRequest;
import org.ftqueue.grpc.v1.LogInResponse;
import org.ftqueue.grpc.v1.OpenSessionRequest;
import org.ftqueue.grpc.v1.PopRequest;
import org.ftqueue.grpc.v1.PushRequest;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.QueuesGrpc.QueuesBlockingStub;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.Unknown;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes for the tests of a class, and for each test a session that is used through all their gRPC ports. Queues and
 * accounts have the number of their test in their names, so that it meets nothing of the others.
 */
@Slow
abstract class GrpcCluster {
    private static final int SNAPSHOT_EVERY_ENTRIES = 50;

    @TempDir
    static Path data;

    static ThreeNodes cluster;
    private static int tests;

    final int test = ++tests;
    final Queue jobs = Queue.newBuilder().setLabel("jobs" + test).build();

    private final List<ManagedChannel> channels = new ArrayList<>();
    private final Map<String, ByteString> logins = new HashMap<>();
    List<QueuesBlockingStub> nodes;

    /** The chat of the same nodes. */
    List<ChatBlockingStub> chats;

    String session;
    long number;

    @BeforeAll
    static void makeCluster() {
        cluster = new ThreeNodes(data, SNAPSHOT_EVERY_ENTRIES);
    }

    @AfterAll
    static void closeCluster() {
        cluster.close();
    }

    @BeforeEach
    void openSession() {
        cluster.startAll();
        cluster.config().nodes().forEach(node -> channels.add(channel(node)));
        nodes = channels.stream().map(QueuesGrpc::newBlockingStub).toList();
        chats = channels.stream().map(ChatGrpc::newBlockingStub).toList();
        session = ask(QueuesBlockingStub::openSession, OpenSessionRequest.getDefaultInstance())
                .getApplied()
                .getSession();
    }

    @AfterEach
    void closeChannels() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    private static ManagedChannel channel(NodeConfig node) {
        return NettyChannelBuilder.forAddress(node.host(), node.grpcPort().orElseThrow())
                .usePlaintext()
                .build();
    }

    static ConditionFactory patiently() {
        return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    /** Sends the same request until the node says what became of it, as every client does. */
    static <S, Q, R extends Message> R ask(S node, BiFunction<S, Q, R> call, Q request) {
        return patiently().until(() -> call.apply(node, request), GrpcCluster::settled);
    }

    /** Another node for each number. */
    <Q, R extends Message> R ask(BiFunction<QueuesBlockingStub, Q, R> call, Q request) {
        return ask(nodes.get((int) (number % nodes.size())), call, request);
    }

    /** The same for the chat. */
    <Q, R extends Message> R chat(BiFunction<ChatBlockingStub, Q, R> call, Q request) {
        return ask(chats.get((int) (number % chats.size())), call, request);
    }

    /**
     * Calls in a line each, {@code METHOD FIELDS => ANSWER}, in protobuf's text format; commands get the next number of the session.
     * The answer is what was applied without its position, or the reason of a refusal. {@code ~} is the number of this test,
     * {@code #} any number, {@code {Anna}} the login of Anna, and {@code {session}} the session.
     */
    void talk(String calls) {
        for (String line : calls.replace("~", Integer.toString(test)).lines().toList()) {
            String[] callAndAnswer = line.split(" *=> *", 2);
            String[] methodAndFields = callAndAnswer[0].split(" +", 2);
            GrpcCall call = GrpcCall.of(methodAndFields[0]);
            Message request = call.request(filledIn(methodAndFields[1]), this::next);
            Message response = ask(channels.get((int) (number % channels.size())), call::first, request);
            if (request instanceof LogInRequest in && response instanceof LogInResponse out && out.hasApplied()) {
                logins.put(in.getName(), out.getApplied().getLogin());
            }
            // Of a refusal it is enough to expect the reason.
            String answer = Pattern.quote(callAndAnswer[1]).replace("#", "\\E[0-9]+\\Q") + "(: .*)?";
            assertThat(GrpcCall.answer(response)).as(line).matches(answer);
        }
    }

    private String filledIn(String fields) {
        String filled = fields.replace("{session}", "\"" + session + "\"");
        for (Map.Entry<String, ByteString> login : logins.entrySet()) {
            filled = filled.replace("{" + login.getKey() + "}", "\"" + TextFormat.escapeBytes(login.getValue()) + "\"");
        }
        return filled;
    }

    private static boolean settled(Message response) {
        Object end = GrpcCall.outcome(response);
        return !(end instanceof Unknown) && !(end instanceof Rejected rejected && rejected.getPassing());
    }

    PushRequest push(Command command, String... items) {
        PushRequest.Builder push = PushRequest.newBuilder().setCommand(command).setQueue(jobs);
        for (String item : items) {
            push.addItems(ByteString.copyFromUtf8(item));
        }
        return push.build();
    }

    PopRequest pop() {
        return PopRequest.newBuilder().setCommand(next()).setQueue(jobs).build();
    }

    Command next() {
        return Command.newBuilder()
                .setSession(session)
                .setNumber(++number)
                .setAcknowledgedThrough(number - 1)
                .build();
    }
}
