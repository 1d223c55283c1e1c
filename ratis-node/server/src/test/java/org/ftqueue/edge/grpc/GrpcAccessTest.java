package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Position;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.edge.AccessTable;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.grpc.v1.AwaitItemRequest;
import org.ftqueue.grpc.v1.AwaitItemResponse;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.ListAccountsRequest;
import org.ftqueue.grpc.v1.OpenSessionRequest;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every call of a client with a certificate, and of one with an access key, under different rights: {@code docs/operating/access.md} says what
 * must come of it.
 */
@Timeout(Waits.TEST_SECONDS)
@Slow
class GrpcAccessTest {
    /** Fields of a request of each call; SESSION is one of this client. */
    private static final Map<String, String> REQUESTS = Map.ofEntries(
            Map.entry("OpenSession", ""),
            Map.entry("KeepSessionAlive", "session: 'SESSION'"),
            Map.entry("CloseSession", "session: 'SESSION'"),
            Map.entry("Create", "label: 'new'"),
            Map.entry("Destroy", "queue { id: 1 }"),
            Map.entry("Push", "queue { id: 1 } items: 'a'"),
            Map.entry("PushStream", "queue { id: 1 } items: 'a'"),
            Map.entry("PushWith", "queue { id: 1 } items: 'a' delay_millis: 1"),
            Map.entry("Pop", "queue { id: 1 } count: 1"),
            Map.entry("Purge", "queue { id: 1 }"),
            Map.entry("SetLimits", "limits { max_queues: 9 max_items_per_queue: 9 max_bytes_per_queue: 9 }"),
            Map.entry("Id", "label: 'jobs'"),
            Map.entry("Top", "queue { id: 1 }"),
            Map.entry("Size", "queue { id: 1 }"),
            Map.entry("GetLimits", ""),
            Map.entry("List", ""),
            Map.entry("AwaitItem", "queue { id: 1 }"),
            Map.entry("Status", ""),
            Map.entry("Take", "queues { id: 1 } count: 1 lease_millis: 1"),
            Map.entry("Ack", "lease: '1-0-1'"),
            Map.entry("Release", "lease: '1-0-1'"),
            Map.entry("Extend", "lease: '1-0-1' lease_millis: 1"),
            Map.entry("Reject", "lease: '1-0-1'"),
            Map.entry("Transact", "operations { ack: '1-0-1' }"),
            Map.entry("SetQueueOptions", "queue { id: 1 } options { max_deliveries: 1 dead_letters: 'jobs' }"),
            Map.entry("Move", "source { id: 1 } target { id: 1 }"),
            Map.entry("PushItems", "queue { id: 1 } items: 'a'"),
            Map.entry("TakeItems", "queues { id: 1 }"),
            Map.entry("GiveBack", "lease: '1-0-1'"),
            Map.entry("ListItems", "queue { id: 1 }"),
            Map.entry("DeleteItems", "queue { id: 1 } ids: '1-0'"),
            Map.entry("RetryItems", "queue { id: 1 } ids: '1-0'"),
            Map.entry("Pause", "queue { id: 1 }"),
            Map.entry("Resume", "queue { id: 1 }"),
            Map.entry("ForgetKey", "queue { id: 1 } key: 'k'"),
            Map.entry("AddSchedule", "schedule { name: 's' queue: 'jobs' every_millis: 1000 }"),
            Map.entry("RemoveSchedule", "name: 'report'"),
            Map.entry("PauseSchedule", "name: 'report'"),
            Map.entry("ResumeSchedule", "name: 'report'"),
            Map.entry("ListSchedules", ""),
            Map.entry("SetSkipDead", "queue { id: 1 } skip_dead: true"),
            Map.entry("ChangeQueue", "queue { id: 1 } max_deliveries: 9"),
            Map.entry("ChangeLimits", "max_queues: 99"),
            Map.entry("KeepDone", "queue { id: 1 } keep_done_millis: 9"),
            Map.entry("AckWith", "lease: '1-0-1'"),
            Map.entry("AckAndKeep", "lease: '1-0-1'"),
            Map.entry("GetItem", "queue { id: 1 } id: '1-0' wait_millis: 5"),
            Map.entry("PushJobs", "push { queue { id: 1 } items: 'a' } unique: 'k'"),
            Map.entry("PushUntilDone", "push { queue { id: 1 } items: 'a' } unique: 'k'"),
            Map.entry(
                    "AddScheduleUntilDone",
                    "schedule { name: 's' queue: 'jobs' every_millis: 1000 } options { unique: 'k' }"),
            Map.entry("AddScheduleWith", "schedule { name: 's' queue: 'jobs' every_millis: 1000 }"),
            Map.entry("OpenBatch", "name: 'new' queue: 'jobs'"),
            Map.entry("CloseBatch", "name: 'b'"),
            Map.entry("OpenBatchWith", "batch { name: 'new' queue: 'jobs' }"),
            Map.entry("CloseBatchAlways", "name: 'b'"),
            Map.entry("RemoveBatch", "name: 'b'"),
            Map.entry("GetBatch", "name: 'b' wait_millis: 5"),
            Map.entry("ListBatches", ""),
            Map.entry("ConfigureFairness", "queue { id: 1 } fair: false"),
            Map.entry("SetGroup", "queue { id: 1 } group: 'g' overrides { priority: 1 }"),
            Map.entry("PauseGroup", "queue { id: 1 } group: 'g'"),
            Map.entry("ResumeGroup", "queue { id: 1 } group: 'g'"),
            Map.entry("PurgeGroup", "queue { id: 1 } group: 'g'"),
            Map.entry("MoveGroup", "source { id: 1 } target { id: 1 } group: 'g'"),
            Map.entry("ListGroupItems", "list { queue { id: 1 } } group: 'g'"),
            Map.entry("OpenBatchInGroup", "batch { name: 'new' queue: 'jobs' } group: 'g'"),
            Map.entry("Checkpoint", "lease: '1-0-1' name: 'n' value: '1'"),
            Map.entry("SetProgress", "lease: '1-0-1'"),
            Map.entry("CancelItems", "queue { id: 1 } ids: '1-0'"),
            Map.entry("RetryItemsFromStart", "queue { id: 1 } ids: '1-0'"),
            Map.entry("UnsetGroup", "queue { id: 1 } group: 'g'"),
            Map.entry("ListGroups", "queue { id: 1 }"),
            Map.entry("ConfigureQueue", "queue { id: 1 } max_items: 9"),
            Map.entry("GetQueue", "queue { id: 1 }"),
            Map.entry("ListQueues", ""));

    @TempDir
    private Path directory;

    private GuardedNode node;
    private GrpcTestServer server;
    private Channel channel;
    /** Without a certificate. */
    private Channel anonymous;

    @BeforeEach
    void connect() throws IOException {
        node = new GuardedNode(directory).withSchedule().withBatch();
        connect(node);
    }

    private void connect(GuardedNode keysOf) throws IOException {
        Tls tls = Tls.ofNode(TestIdentities.N1.in(directory), "jobs", "n1", false, line -> {});
        server = new GrpcTestServer(node, keysOf, tls);
        channel = server.channel(GrpcTlsTest.as(TestIdentities.BILLING, directory));
        anonymous = server.channel(GrpcTlsTest.anonymous(directory));
    }

    /** The client with these rights and no certificate. */
    private Channel withKey(Rights held) {
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Bearer " + GuardedNode.key(held).text());
        return ClientInterceptors.intercept(anonymous, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void callsNeedWhatTheTableSays() throws Exception {
        AccessTable table = AccessTable.of("gRPC");
        Set<String> known = new TreeSet<>(Set.of("all of `Chat`"));
        for (ServiceDescriptor service : List.of(QueuesGrpc.getServiceDescriptor(), WorkGrpc.getServiceDescriptor())) {
            for (MethodDescriptor<?, ?> method : service.getMethods()) {
                String name = method.getBareMethodName();
                known.add(name);
                // The transaction is one acknowledgement.
                Rights needed =
                        table.needs(name.equals("Transact") ? "Ack" : name).rights();
                node.beginAgain();
                if (!needed.isEmpty()) {
                    node.grant("billing", needed);
                }
                assertThat(isDenied(method, channel))
                        .as("%s with '%s'", name, needed)
                        .isFalse();
                Rights others = Rights.ALL
                        .minus(Rights.OF_CLUSTER)
                        .minus(needed)
                        .minus(needed.has(Right.DECLARE) ? Rights.of(Right.MANAGE) : Rights.NONE);
                node.beginAgain();
                assertThat(isDenied(method, withKey(others)))
                        .as("%s with '%s'", name, others)
                        .isEqualTo(!needed.isEmpty());
            }
        }
        assertThat(known).containsAll(table.operations());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chatNeedsItsRight(boolean granted) {
        if (granted) {
            node.change(new AccessCommand.GrantChat("billing"));
        }
        ChatGrpc.ChatBlockingStub chat = ChatGrpc.newBlockingStub(channel);
        String session = QueuesGrpc.newBlockingStub(channel)
                .openSession(OpenSessionRequest.getDefaultInstance())
                .getApplied()
                .getSession();
        Command.Builder command = Command.newBuilder().setSession(session);

        List<Message> answers = List.of(
                chat.createAccount(ChatMessages.create(command.setNumber(1).build(), "ann")),
                chat.logIn(ChatMessages.logIn(command.setNumber(2).build(), "ann")),
                chat.listAccounts(ListAccountsRequest.getDefaultInstance()).next(),
                chat.listAccounts(
                                ListAccountsRequest.newBuilder().setStale(true).build())
                        .next(),
                chat.receive(ChatMessages.receive(
                                ByteString.copyFrom(ChatCodec.encodeLogin(new LoginId(9, new Position(1, 0), 7))), 0))
                        .next());

        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.toString().contains("ACCESS_DENIED"))
                        .as("%s", answer)
                        .isEqualTo(!granted));
    }

    @Test
    void aChatAccountWithoutAPasswordServesOnlyItsCreator() {
        node.change(new AccessCommand.SetChatMode(ChatRules.Mode.OPEN));
        Channel other = withKey(Rights.NONE);

        var unused = ChatGrpc.newBlockingStub(channel).createAccount(ChatMessages.create(firstCommand(channel), "ann"));

        assertThat(ChatGrpc.newBlockingStub(other).logIn(ChatMessages.logIn(firstCommand(other), "ann")))
                .asString()
                .contains("ACCESS_DENIED", "belongs to the client");
        assertThat(ChatGrpc.newBlockingStub(channel).logIn(ChatMessages.logIn(firstCommand(channel), "ann")))
                .asString()
                .contains("applied");
    }

    private static Command firstCommand(Channel caller) {
        String session = QueuesGrpc.newBlockingStub(caller)
                .openSession(OpenSessionRequest.getDefaultInstance())
                .getApplied()
                .getSession();
        return Command.newBuilder().setSession(session).setNumber(1).build();
    }

    @Test
    void aCallEndsWithItsKey() throws Exception {
        Rights held = Rights.of(Right.TAKE);
        Collected<AwaitItemRequest, AwaitItemResponse> waiting = awaitItem(held);
        waiting.awaitResponse();
        node.change(new AccessCommand.RevokeKey(GuardedNode.key(held).id()));
        assertThat(waiting.end().toString()).contains("UNAUTHENTICATED", "there is no access key 04000000 here");
        assertThatThrownBy(() ->
                        QueuesGrpc.newBlockingStub(withKey(held)).openSession(OpenSessionRequest.getDefaultInstance()))
                .hasMessageContaining("UNAUTHENTICATED: there is no access key 04000000 here");
    }

    @Test
    void aKeyThatEndsWhileItsCallBeginsIsToldInTheSameWay() throws Exception {
        Rights held = Rights.of(Right.TAKE);
        // What the check of keys knows is older than what the service does.
        GuardedNode earlier = new GuardedNode(directory);
        node.change(new AccessCommand.RevokeKey(GuardedNode.key(held).id()));
        server.close();
        connect(earlier);

        assertThat(awaitItem(held).end().toString())
                .contains("UNAUTHENTICATED", "there is no access key 04000000 here");
    }

    @Test
    void aWaitAtARestartedNodeIsToBeRepeated() {
        node.grant("billing", Rights.of(Right.TAKE));
        node.fallBehind();

        assertThatThrownBy(() -> call("AwaitItem", "", channel))
                .hasMessageStartingWith("UNAVAILABLE: this node was restarted");
    }

    /** Of the queue that has an item. */
    private Collected<AwaitItemRequest, AwaitItemResponse> awaitItem(Rights held) {
        Collected<AwaitItemRequest, AwaitItemResponse> waiting = Collected.eagerly();
        QueuesGrpc.newStub(withKey(held))
                .awaitItem(
                        AwaitItemRequest.newBuilder()
                                .setQueue(Queue.newBuilder().setId(1))
                                .build(),
                        waiting);
        return waiting;
    }

    private static boolean isDenied(MethodDescriptor<?, ?> method, Channel channel) throws Exception {
        String session = QueuesGrpc.newBlockingStub(channel)
                .openSession(OpenSessionRequest.getDefaultInstance())
                .getApplied()
                .getSession();
        try {
            return call(method.getBareMethodName(), session, channel).toString().contains("ACCESS_DENIED");
        } catch (StatusRuntimeException ended) {
            assertThat(ended.getStatus().getCode())
                    .as(method.getFullMethodName())
                    .isEqualTo(Status.Code.PERMISSION_DENIED);
            return true;
        }
    }

    /** The first response. */
    private static Message call(String name, String session, Channel channel) throws Exception {
        assertThat(REQUESTS).containsKey(name);
        GrpcCall call = GrpcCall.of(name);
        Message request = call.request(
                REQUESTS.get(name).replace("SESSION", session),
                () -> Command.newBuilder().setSession(session).setNumber(1).build());
        if (call.method().getType() == MethodDescriptor.MethodType.BIDI_STREAMING) {
            Collected<Message, Message> stream = Collected.eagerly();
            var requests = ClientCalls.asyncBidiStreamingCall(
                    channel.newCall(call.method(), CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS)),
                    stream);
            requests.onNext(request);
            requests.onCompleted();
            assertThat(stream.end().isOk()).isTrue();
            return stream.responses.get(0);
        }
        return call.first(channel, request);
    }
}
