package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.FakeNode;
import org.ftqueue.internal.env.EventThread;
import org.junit.jupiter.api.Test;

class StandbysTest extends ClientFixture {
    private final EventThread thread = ClientThreads.next();
    private final Standbys standbys = new Standbys(thread, "test");

    @Test
    void noAddressesAreNeededWhileEnoughNodesHaveGreeted() throws IOException {
        FakeNode other = opening(new FakeNode(Optional.empty(), (count, request) -> Optional.empty()));
        Awaitility.await()
                .until(() -> CompletableFuture.supplyAsync(
                                () -> {
                                    standbys.extend(
                                            List.of(other.address()),
                                            FakeNode.CLUSTER_ID.orElseThrow(),
                                            new NodeId("n2"));
                                    return standbys.needsMore(2) && !standbys.needsMore(1);
                                },
                                thread)
                        .join());
        thread.execute(standbys::close);
        assertThat(CompletableFuture.supplyAsync(() -> standbys.needsMore(1), thread)
                        .join())
                .isTrue();
    }
}
