package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.sqs.SqsAssertions.assertError;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** The SQS port of a node with TLS and access control. Clients verify its certificate and send an access key as the session token. */
class SqsAccessIT {
    @TempDir
    static Path directory;

    private static TestCluster cluster;
    private static InProcessFtq admin;
    private static URI endpoint;
    private static Path authority;
    private static SdkAsyncHttpClient https;

    @BeforeAll
    static void start() throws Exception {
        SecuredSqsNode node = SecuredSqsNode.start(directory);
        cluster = node.cluster();
        admin = node.admin();
        authority = node.authority();
        endpoint = SqsSdk.endpoint(cluster, cluster.awaitLeader());
        https = NettyNioAsyncHttpClient.builder()
                .tlsTrustManagersProvider(trusting(authority)::getTrustManagers)
                .build();
    }

    private static TrustManagerFactory trusting(Path certificate) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust;
    }

    @AfterAll
    static void stop() {
        cluster.close();
        https.close();
    }

    @Test
    void eachKeyHasOnlyItsRights() {
        admin.done("queue", "create", "private");
        SqsTestQueue managed = SqsTestQueue.create(client(key("operator", "manage", "orders")), "orders", Map.of());
        SqsTestQueue producer = managed.through(client(key("producer", "push", "orders")));
        SqsTestQueue worker = managed.through(client(key("worker", "take", "orders")));

        producer.send("job");
        assertDenied(producer::receive);
        assertDenied(() -> worker.send("job"));
        Message message = worker.next();
        assertThat(message.attributesAsStrings()).containsEntry("SenderId", "producer");
        assertDenied(() -> producer.delete(message));
        assertDenied(() -> producer.changeVisibility(message, 0));
        assertDenied(() -> worker.set("DelaySeconds", "1"));
        assertDenied(() -> worker.sqs().tagQueue(r -> r.queueUrl(worker.url()).tags(Map.of("a", "b"))));
        assertDenied(() -> worker.sqs().purgeQueue(r -> r.queueUrl(worker.url())));
        assertDenied(() -> worker.sqs().deleteQueue(r -> r.queueUrl(worker.url())));
        assertDenied(() -> SqsTestQueue.standard(worker.sqs()));
        assertDenied(new SqsTestQueue(worker.sqs(), "private")::attributes);
        assertDenied(() -> managed.set(
                "RedrivePolicy",
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:000000000000:private\",\"maxReceiveCount\":1}"));

        // Frameworks do these three at each start.
        assertThat(worker.sqs().listQueues().queueUrls()).containsExactly(endpoint + "/000000000000/orders");
        assertThat(SqsTestQueue.create(worker.sqs(), "orders", Map.of()).url()).isEqualTo(worker.url());
        assertThat(worker.counts()).containsExactly(0, 1, 0);
        worker.delete(message);
        assertThat(worker.counts()).containsOnly(0);
    }

    @Test
    void aMissingOrRevokedKeyIsRefusedAndNoKeyIsLogged() {
        String key = key("leaver", "manage,push", "leaving");
        SqsTestQueue queue = SqsTestQueue.create(client(key), "leaving", Map.of());
        queue.send("allowed");
        SqsClient stranger = SqsSdk.blocking(SqsSdk.configure(SqsAsyncClient.builder(), endpoint)
                .httpClient(https)
                .build());
        assertDenied(() -> queue.through(stranger).send("on the same connection"));

        admin.done("access", "revoke-key", AccessKey.parse(key).id());

        assertDenied(() -> queue.send("too late"));
        assertThat(admin.done("queue", "size", "leaving")).isEqualTo("1\n");
        assertThat(cluster.log(cluster.awaitLeader())).doesNotContain(key);
    }

    @Test
    void theAwsCliSendsItsKeyThroughHaproxy(@TempDir Path home) throws Exception {
        admin.done("queue", "create", "proxied");
        String key = key("script", "push", "proxied");
        URI proxy = URI.create("https://" + SqsPrograms.freeEndpoint().getAuthority());
        try (SqsPrograms programs = new SqsPrograms(home, proxy)) {
            programs.haproxy(proxy, cluster);
            programs.set("AWS_CA_BUNDLE", authority);
            programs.set("AWS_ACCESS_KEY_ID", AccessKey.parse(key).id());
            programs.set("AWS_SECRET_ACCESS_KEY", key);
            programs.set("AWS_SESSION_TOKEN", key);
            programs.aws("send-message --message-body hello --queue-url " + proxy + "/000000000000/proxied");
        }
        assertThat(admin.done("queue", "pop", "proxied")).isEqualTo("hello\n");
    }

    @Test
    void theJsonApiTakesTheKeyAsABearerToken() throws Exception {
        admin.done("queue", "create", "json");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trusting(authority).getTrustManagers(), null);
        JsonCaller api = new JsonCaller(HttpClient.newBuilder().sslContext(tls).build(), endpoint);
        String jobs = "/v1/queues/json/jobs";
        String job = "{\"item\":\"a\"}";
        String key = key("web", "push", "json");
        String[] web = {"Idempotency-Key", "k", "Authorization", "Bearer " + key};
        String[] staff = {"Idempotency-Key", "k", "Authorization", "bearer " + key("staff", "push,read,manage", "json")
        };

        api.post(jobs, job).isError(401, "ACCESS_DENIED", "Authorization: Bearer");
        String id = api.post(jobs, job, web).ids().get(0);
        assertThat(api.post(jobs, job, staff).ids()).doesNotContain(id);
        api.post("/v1/queues/other/jobs", job, web).isError(403, "ACCESS_DENIED", "push");
        api.get(jobs + "/" + id + "?wait=60s", web).isError(403, "ACCESS_DENIED", "read");
        api.post(jobs + "/" + id + "/cancel", "", web).isError(403, "ACCESS_DENIED", "manage");
        for (String change : List.of("/pause", "/resume", "/purge", "/jobs/" + id + "/retry")) {
            api.post("/v1/queues/json" + change, "", web).isError(403, "ACCESS_DENIED", "manage");
        }
        api.get(jobs, web).isError(403, "ACCESS_DENIED", "read");
        api.get("/v1/queues/json", web).isError(403, "ACCESS_DENIED", "read");
        api.put("/v1/queues/json", "{\"maxLeased\": 1}", web).isError(403, "ACCESS_DENIED", "json");
        assertThat(api.get("/v1/queues", staff).text()).containsOnlyOnce("\"label\"");
        assertThat(api.get(jobs + "/" + id, staff).status()).isEqualTo(200);
        assertThat(api.post(jobs + "/" + id + "/cancel", "", staff).status()).isEqualTo(200);
    }

    @Test
    void theActiveJobAdapterVerifiesTheNodeAndSendsItsKey(@TempDir Path home) throws Exception {
        admin.done("queue", "create", "rails");
        String key = key("rails", "push", "rails");
        try (SqsPrograms programs = new SqsPrograms(home, endpoint)) {
            programs.set("FTQ_API", endpoint);
            programs.set("FTQ_AUTHORITY", authority);
            programs.set("FTQ_ACCESS_KEY", key);
            String script = """
                    texts = { authority: File.read(ENV["FTQ_AUTHORITY"]), access_key: ARGV[0] }
                    [{}, texts, { access_key: nil }, { authority: nil, timeout: 0 }].each do |options|
                      client = Ftq::Client.new(**options)
                      puts client.inspect, "stored #{client.push('rails', [{ item: 'a' }]).size}"
                    rescue Ftq::PushError => e
                      puts e.message
                    end
                    """;
            Path file = Files.writeString(home.resolve("key"), key + "\n");

            assertThat(programs.start("ruby", "-r", FrameworkPrograms.ADAPTER, "-e", script, file)
                            .finish())
                    .containsSubsequence("stored 1", "stored 1", "got 401", "certificate verify failed")
                    .doesNotContain(key);
        }
    }

    private static String key(String name, String rights, String queue) {
        admin.done("access", "grant", name, rights, queue);
        return admin.done("access", "key", name).strip();
    }

    /** All clients share their connections, so a node must judge each request by its own key. */
    private static SqsClient client(String key) {
        var credentials = AwsSessionCredentials.create(AccessKey.parse(key).id(), key, key);
        return SqsSdk.blocking(SqsSdk.configure(SqsAsyncClient.builder(), endpoint)
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .httpClient(https)
                .build());
    }

    private static void assertDenied(ThrowingCallable call) {
        assertError(SqsException.class, "AccessDenied", call);
    }
}
