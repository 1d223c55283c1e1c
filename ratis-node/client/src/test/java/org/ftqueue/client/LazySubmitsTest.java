package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.wire.ClientFrame;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LazySubmitsTest {
    @ParameterizedTest
    @CsvSource({"0.7.0,false", "unknown,false", "0.8.0,true", "0.10.1,true", "1.0.0,true"})
    void onlyANodeThatHasNamedAKnowingVersionGetsALazySubmit(String version, boolean knows) throws IOException {
        List<Boolean> lazy = new CopyOnWriteArrayList<>();
        try (FakeNode node = new FakeNode(
                        Optional.empty(),
                        (count, request) -> Optional.of(new Outcome.Applied(FakeNode.SESSION, new byte[0])));
                FtqClient client = FtqClient.connect(ClientOptions.of(List.of(node.address())))) {
            node.beOfVersion(version);
            node.override(frame -> {
                if (frame instanceof ClientFrame.Submit submit
                        && submit.envelope().kind() == Envelope.Kind.COMMAND) {
                    lazy.add(submit.lazy());
                }
                return Optional.empty();
            });
            Requests requests = new Requests(client.dispatcher());
            QueueCommand acknowledgement = new QueueCommand.Acknowledge(new Lease(1, 1, 1));

            requests.submitLazily(acknowledgement, Session.ANY_CLUSTER).join();
            // Its answer follows that about the version.
            requests.submit(acknowledgement).join();
            requests.submitLazily(acknowledgement, Session.ANY_CLUSTER).join();
        }
        assertThat(lazy).containsExactly(false, false, knows);
    }
}
