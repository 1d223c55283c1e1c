package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Position;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.chat.PasswordThread;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.tls.Tls;

/** The server on a real port, with a {@link FakeNode} behind it, and clients. */
final class GrpcTestServer implements AutoCloseable {
    /** Of new passwords: few, so that a test does not wait for them. */
    static final int ITERATIONS = 1_000;

    /** What {@code {login}} stands for in {@link #call}. */
    static final LoginId LOGIN = new LoginId(7, new Position(40, 2), ChatMessages.SECRET);

    static final ByteString LOGIN_BYTES = ByteString.copyFrom(ChatCodec.encodeLogin(LOGIN));
    static final Queue JOBS = Queue.newBuilder().setLabel("jobs").build();

    final FakeNode node;
    final PasswordThread passwords;
    final GrpcServer grpc;
    private final ServerSockets sockets;
    private final List<ManagedChannel> channels = new ArrayList<>();

    GrpcTestServer() {
        this(Randomness.seeded(1));
    }

    /** @param salts where the salt of a new password comes from */
    GrpcTestServer(Randomness salts) {
        this(new FakeNode(), new FakeNode(), salts, Optional.empty());
    }

    GrpcTestServer(FakeNode node) {
        this(node, node, Randomness.seeded(1), Optional.empty());
    }

    /** @param keysOf tells who holds an access key */
    GrpcTestServer(FakeNode node, FakeNode keysOf, Tls tls) {
        this(node, keysOf, Randomness.seeded(1), Optional.of(tls));
    }

    private GrpcTestServer(FakeNode node, FakeNode keysOf, Randomness salts, Optional<Tls> tls) {
        this.node = node;
        sockets = ServerSockets.forNode(2, "server").with(tls);
        passwords = new PasswordThread(new PasswordHashing(salts, ITERATIONS));
        KeyCheck keys = new KeyCheck(keysOf, keysOf.router(Clock.system(), sockets.nextThread()));
        grpc = new GrpcServer(node, node.router(Clock.system(), sockets.nextThread()), passwords, keys);
        try {
            grpc.listen(sockets, "127.0.0.1", 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Command command(long number) {
        return Command.newBuilder().setSession("5-0").setNumber(number).build();
    }

    /** The first response to {@code METHOD FIELDS}, in protobuf's text format; a command is the first of its session. */
    Message call(String text) {
        String[] methodAndFields = (text + " ").split(" ", 2);
        GrpcCall call = GrpcCall.of(methodAndFields[0]);
        String fields = methodAndFields[1].replace("{login}", "'" + TextFormat.escapeBytes(LOGIN_BYTES) + "'");
        return call.first(channels.isEmpty() ? channel() : channels.get(0), call.request(fields, () -> command(1)));
    }

    /** For what comes over the network. */
    static ConditionFactory await() {
        return Awaitility.await();
    }

    /** One connection. */
    ManagedChannel channel() {
        return channel(InsecureChannelCredentials.create());
    }

    ManagedChannel channel(ChannelCredentials credentials) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", grpc.port(), credentials)
                .build();
        channels.add(channel);
        return channel;
    }

    QueuesGrpc.QueuesBlockingStub client() {
        return QueuesGrpc.newBlockingStub(channel());
    }

    ChatGrpc.ChatBlockingStub chat() {
        return ChatGrpc.newBlockingStub(channel());
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        passwords.close();
        grpc.close();
        sockets.close();
    }

    /** Keeps the server from sending anything until the result is completed. */
    CompletableFuture<Void> pauseThreads() {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        sockets.eventLoops().forEach(loop -> {
            loop.submit(() -> {}).syncUninterruptibly();
            loop.execute(resumed::join);
        });
        return resumed;
    }
}
