package org.ftqueue.edge.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.FtqClient;
import org.junit.jupiter.api.Test;

class AcknowledgementTest extends ClientFixture {
    @Test
    void answersAreAcknowledgedOverASocketWithoutAFurtherCommand() throws IOException {
        FakeNode node = opening(new FakeNode(
                Optional.empty(),
                (count, request) -> Optional.of(new Outcome.Applied(new Position(10, 0), new byte[8]))));
        FtqClient client = connect(ClientOptions.of(List.of(node.address())));
        assertApplied(push(client, 1));

        new AnswerCleanup(client).acknowledgeAnswers();

        Awaitility.await()
                .untilAsserted(() -> assertThat(node.received())
                        .anyMatch(sent -> sent.isAcknowledgement() && sent.acknowledgedThrough() == 1));
    }
}
