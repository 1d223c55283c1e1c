package org.ftqueue.it;

import static org.ftqueue.Tier.sized;

import org.ftqueue.api.NodeId;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.chat.ChatCrowd;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Many users, nodes and clients that die. */
@Tag("full")
@Alone
class ChatKillsIT {
    private static final int USERS = sized(12, 64);
    private static final int ROUNDS = sized(1, 3);
    private static final long MESSAGES_BETWEEN = 200;

    /** So that each user vanishes several times. */
    private static final int OPERATIONS_OF_A_LIFE = 40;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onThreeNodes();

    @Test
    void nodesAndClientsDieUnderManyUsers() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        ChatScenario chat = new ChatScenario(SCENARIO);
        ChatCrowd load = chat.load(USERS, OPERATIONS_OF_A_LIFE);

        for (int round = 0; round < ROUNDS; round++) {
            killAndRestart(chat, cluster.awaitLeader());
            killAndRestart(chat, cluster.followers().get(round % 2));
        }

        load.finish();
        chat.conclude();
    }

    private static void killAndRestart(ChatScenario chat, NodeId node) {
        Fault fault = new Fault.KillNode(SCENARIO.cluster(), node);
        chat.recorder().awaitFurtherShown(MESSAGES_BETWEEN);
        SCENARIO.faults().inject(fault);
        chat.recorder().awaitFurtherShown(MESSAGES_BETWEEN);
        SCENARIO.faults().heal(fault);
    }
}
