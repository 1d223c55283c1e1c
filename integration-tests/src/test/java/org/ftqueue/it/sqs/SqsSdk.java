package org.ftqueue.it.sqs;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.TestCluster;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The two clients of the AWS SDK for Java, with only endpoint, region and dummy keys set. Both verify the checksums of messages. */
enum SqsSdk {
    SYNC,
    ASYNC;

    /** Shared, because closing one takes 2 seconds. Its threads are daemons. */
    private static final SdkAsyncHttpClient NETTY = NettyNioAsyncHttpClient.create();

    static {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    /** Returns a blocking client. With {@link #ASYNC}, each method calls that of the async client and waits. */
    SqsClient connect(URI endpoint) {
        return this == SYNC ? configure(SqsClient.builder(), endpoint).build() : blocking(async(endpoint));
    }

    static SqsAsyncClient async(URI endpoint) {
        return configure(SqsAsyncClient.builder(), endpoint).httpClient(NETTY).build();
    }

    static <B extends AwsClientBuilder<B, ?>> B configure(B builder, URI endpoint) {
        return builder.endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("dummy", "dummy")))
                // Ignores the AWS files of the person who runs the tests.
                .overrideConfiguration(
                        all -> all.defaultProfileFile(ProfileFile.aggregator().build()));
    }

    static URI endpoint(TestCluster cluster, NodeId node) {
        NodeAddress port = cluster.sqsAddress(node);
        return URI.create((port.tls().isPresent() ? "https://" : "http://") + port.host() + ":" + port.port());
    }

    static SqsClient blocking(SqsAsyncClient client) {
        return (SqsClient) Proxy.newProxyInstance(
                SqsClient.class.getClassLoader(), new Class<?>[] {SqsClient.class}, (proxy, method, arguments) -> {
                    Object result = SqsAsyncClient.class
                            .getMethod(method.getName(), method.getParameterTypes())
                            .invoke(client, arguments);
                    try {
                        return result instanceof CompletableFuture<?> answer ? answer.join() : result;
                    } catch (CompletionException e) {
                        throw e.getCause();
                    }
                });
    }
}
