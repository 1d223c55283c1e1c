package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.ClientFrame;
import org.junit.jupiter.api.Test;

class EndWaitAtOldNodeTest extends ClientFixture {
    @Test
    void theWaitIsRefusedWithoutAFrameThatTheNodeDoesNotKnow() throws IOException {
        FakeNode node = opening(new FakeNode(
                Optional.empty(),
                (count, request) -> Optional.of(new Outcome.Applied(new Position(10, 0), new byte[8]))));
        node.beOfLevel(Level.THIRD);
        List<ClientFrame> frames = new CopyOnWriteArrayList<>();
        node.override(frame -> {
            frames.add(frame);
            return Optional.empty();
        });
        FtqClient client = connect(ClientOptions.of(List.of(node.address())));

        Outcome.Rejected refusal = assertRejected(client.statusWaiting(QUEUE, ItemId.parse("1-0"), Duration.ofDays(1)));
        assertThat(refusal.reason()).isEqualTo(Reason.NOT_YET);
        assertThat(refusal.hint()).contains("begins at level 4", "runs FTQueue 0.3.0");
        assertApplied(push(client, 1));
        assertThat(frames).isNotEmpty().noneMatch(ClientFrame.AwaitEnd.class::isInstance);
    }
}
