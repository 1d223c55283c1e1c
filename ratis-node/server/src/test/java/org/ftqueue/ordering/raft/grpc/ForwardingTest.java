package org.ftqueue.ordering.raft.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState;
import org.ftqueue.ordering.raft.rpc.GuardedServer;
import org.ftqueue.ordering.raft.rpc.PeerCalls;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.junit.jupiter.api.Test;

/**
 * Each method of the interfaces of Ratis that we wrap is forwarded, or is named here as changed. The compiler does not notice a default
 * method that a wrapper lacks, or a call of the wrong method.
 */
class ForwardingTest {
    private static final AppendEntriesReplyProto APPENDED =
            AppendEntriesReplyProto.newBuilder().setTerm(7).build();

    @Test
    void aGuardedServerChangesOnlyTheRequestsOfRaft() throws Exception {
        assertForwards(
                RaftServer.class,
                server -> new GuardedServer(server, new Guard()),
                Set.of("appendEntries", "appendEntriesAsync", "requestVote", "installSnapshot"));
    }

    @Test
    void eachRequestOfRaftGoesToTheGuard() throws IOException {
        Guard guard = new Guard();
        RaftServer server = guard.before(standIn(RaftServer.class, (proxy, method, arguments) -> {
            throw new AssertionError(method + " reached the server");
        }));

        assertThat(server.appendEntries(AppendEntriesRequestProto.getDefaultInstance()))
                .isSameAs(APPENDED);
        assertThat(server.appendEntriesAsync(AppendEntriesRequestProto.getDefaultInstance()))
                .isCompletedWithValue(APPENDED);
        server.requestVote(RequestVoteRequestProto.getDefaultInstance());
        server.installSnapshot(InstallSnapshotRequestProto.getDefaultInstance());

        assertThat(guard.calls).containsExactly("append", "append", "vote", "install");
    }

    @Test
    void aWatchedLeaderStateForwardsEverythingAndShowsReplies() throws Exception {
        List<AppendEntriesReplyProto> seen = new ArrayList<>();

        assertForwards(LeaderState.class, state -> new WatchedLeaderState(state, seen::add), Set.of());

        assertThat(seen).containsExactly(APPENDED);
    }

    /** The changed methods need other nodes; the tests of elections and members with gRPC cover them. */
    @Test
    void theGrpcServicesChangeOnlyElectionsAndConnections() throws Exception {
        assertForwards(
                GrpcServices.class,
                services -> new GrpcRaftRpc(services, null, null, null, null, new PeerSecurity(Optional.empty())),
                Set.of("requestVote", "startLeaderElection", "addRaftPeers", "close"));
    }

    @Test
    void theCheckFindsAMissingDefaultMethod() {
        assertThatThrownBy(() -> assertForwards(Greeting.class, Incomplete::new, Set.of()))
                .hasMessageContaining("isPolite");
    }

    interface Greeting {
        String text();

        default boolean isPolite() {
            return false;
        }
    }

    private record Incomplete(Greeting greeting) implements Greeting {
        @Override
        public String text() {
            return greeting.text();
        }
    }

    private record Call(String method, List<Class<?>> parameters, List<Object> arguments) {
        Call(Method method, Object[] arguments) {
            this(
                    method.getName(),
                    List.of(method.getParameterTypes()),
                    arguments == null ? List.of() : Arrays.asList(arguments));
        }
    }

    private static <T> void assertForwards(Class<T> type, UnaryOperator<T> wrap, Set<String> changed) throws Exception {
        List<Call> calls = new ArrayList<>();
        T wrapper = wrap.apply(standIn(type, (proxy, method, arguments) -> {
            calls.add(new Call(method, arguments));
            return sample(method.getReturnType());
        }));
        Set<String> names = new TreeSet<>();
        for (Method method : type.getMethods()) {
            if (Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            names.add(method.getName());
            Method called = wrapper.getClass().getMethod(method.getName(), method.getParameterTypes());
            assertThat(called.getDeclaringClass())
                    .as("the class with %s", method)
                    .isEqualTo(wrapper.getClass());
            if (!changed.contains(method.getName())) {
                Object[] arguments = Arrays.stream(method.getParameterTypes())
                        .map(ForwardingTest::sample)
                        .toArray();
                calls.clear();
                Object result = method.invoke(wrapper, arguments);
                assertThat(calls).as("the calls of %s", method).containsExactly(new Call(method, arguments));
                assertThat(result).as("the result of %s", method).isEqualTo(sample(method.getReturnType()));
            }
        }
        assertThat(names).containsAll(changed);
    }

    /** Returns a value that is not the type's default, where one is at hand. */
    private static Object sample(Class<?> type) {
        if (type == boolean.class) {
            return true;
        }
        if (type == long.class) {
            return 42L;
        }
        return type == AppendEntriesReplyProto.class ? APPENDED : null;
    }

    private static <T> T standIn(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(ForwardingTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static final class Guard implements PeerCalls {
        final List<String> calls = new ArrayList<>();

        @Override
        public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) {
            calls.add("append");
            return CompletableFuture.completedFuture(APPENDED);
        }

        @Override
        public RequestVoteReplyProto vote(RequestVoteRequestProto request) {
            calls.add("vote");
            return RequestVoteReplyProto.getDefaultInstance();
        }

        @Override
        public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) {
            calls.add("install");
            return InstallSnapshotReplyProto.getDefaultInstance();
        }
    }
}
