package org.ftqueue.it.protocol;

import java.util.function.Function;
import org.ftqueue.it.process.TestCluster;

/** All ways into chat. */
public enum ChatServers {
    SHELL(ShellChatServer::new),
    BINARY(BinaryChatServer::new),
    GRPC(GrpcChatServer::new),
    LINE(LineChatServer::new);

    private final Function<TestCluster, ChatServer> server;

    ChatServers(Function<TestCluster, ChatServer> server) {
        this.server = server;
    }

    public ChatServer of(TestCluster cluster) {
        return server.apply(cluster);
    }
}
