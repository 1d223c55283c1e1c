package org.ftqueue.edge.sqs;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Identity;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;

/**
 * The callers of a gateway: all have the gateway's own rights.
 *
 * @param cluster how the gateway reaches its cluster
 */
public record GatewayCallers(ClientOptions cluster) implements SqsCallers {
    @Override
    public CompletableFuture<Identity> identify(Connection connection, Optional<String> key) {
        // Ignoring the key would give its holder other rights than intended.
        return key.isEmpty()
                ? CompletableFuture.completedFuture(Identity.UNKNOWN)
                : CompletableFuture.failedFuture(
                        SqsError.ACCESS_DENIED.because(
                                "A gateway has no TLS and takes no access keys. Give the key to the gateway, and dummy keys to the program."));
    }

    @Override
    public FtqClient connect(Identity caller, EventThread thread) {
        return FtqClient.connect(cluster);
    }
}
