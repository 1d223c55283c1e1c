package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.FreePorts;
import org.ftqueue.LineTalk;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;

/** A cluster of one node with a line server, in this JVM. */
final class LineNode implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final FtqNode node;
    private final int port;
    private final List<LineTalk> talks = new ArrayList<>();

    LineNode(Path data) {
        NodeId id = new NodeId("n1");
        port = FreePorts.take();
        NodeConfig config = new NodeConfig(id, HOST, FreePorts.take(), FreePorts.take()).withLine(port);
        RaftConfig raft = new RaftConfig(300, 600, 1, 400_000, 64, 3_600, 64, false);
        ClusterConfig cluster = new ClusterConfig("line", data, List.of(config), raft, QueueLimits.DEFAULT);
        node = FtqNode.start(cluster, id, StartMode.BOOTSTRAP, waiting -> {});
    }

    LineTalk talk() throws IOException {
        LineTalk talk = new LineTalk(HOST + ":" + port);
        talks.add(talk);
        return talk;
    }

    /** A connection of a user who exists already. */
    LineTalk talk(String user) throws IOException {
        LineTalk talk = talk();
        String answer = talk.ask("2|" + user);
        if (!answer.startsWith("ok|")) {
            throw new AssertionError(answer);
        }
        return talk;
    }

    @Override
    public void close() throws IOException {
        for (LineTalk talk : talks) {
            talk.close();
        }
        node.close();
    }
}
