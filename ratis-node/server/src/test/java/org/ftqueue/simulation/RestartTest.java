package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.NODES;
import static org.ftqueue.simulation.Script.applied;
import static org.ftqueue.simulation.Script.push;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;

/** All nodes start again from their snapshots and logs. */
class RestartTest {
    private final Script script = new Script();

    @Test
    void keepsOrderAndStateThroughSnapshotsAndRestart() {
        UserName anna = UserName.parse("Anna");
        long account = number(script.call(new ChatCommand.CreateAccount(anna, Optional.empty())));
        ChatCommand.LogIn logIn = new ChatCommand.LogIn(account, 7, Optional.empty());
        LoginId login = new LoginId(account, script.call(logIn).position(), logIn.secret());
        script.call(new ChatCommand.Send(login, anna.key(), "a note"));
        List<String> items =
                IntStream.range(0, 2_000).mapToObj(Integer::toString).toList();
        for (int first = 0; first < items.size(); first += 20) {
            List<CompletableFuture<Outcome>> inFlight = items.subList(first, first + 20).stream()
                    .map(item -> script.send(push(item)))
                    .toList();
            inFlight.forEach(outcome -> applied(script.await(outcome)));
        }
        script.assertReplicasEqual();
        assertThat(NODES).allMatch(node -> script.node(node).disk.purgedIndex() > 0, "needs its snapshot");

        script.cutPower();

        assertThat(script.size()).isEqualTo(items.size());
        assertThat(number(script.call(logIn))).as("waiting messages").isOne();
        List<String> popped = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            popped.addAll(script.pop(100));
        }
        assertThat(popped).isEqualTo(items);
        script.assertReplicasEqual();
    }

    private static long number(Outcome.Applied answer) {
        return QueueReplies.decodeNumber(answer.reply());
    }
}
