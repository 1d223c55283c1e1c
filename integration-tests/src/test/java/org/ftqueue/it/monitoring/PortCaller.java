package org.ftqueue.it.monitoring;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;

/**
 * One caller of a node on loopback, in each protocol. Each request returns its answer, or empty if the node refuses the caller. Any
 * other failure throws, so that it does not count as a refusal.
 *
 * @param ports by the names of the configuration
 * @param pem   the CA, with the caller's certificate if {@code certified}; empty for a node without TLS
 */
record PortCaller(
        UserEnvironment user,
        Map<String, Integer> ports,
        Optional<Path> pem,
        boolean certified,
        Optional<String> key,
        HttpClient client) {
    /** Well-formed, and known to no cluster. */
    static final AccessKey UNKNOWN_KEY = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);

    private static final String HOST = "127.0.0.1";
    private static final Pattern REFUSAL =
            Pattern.compile("ACCESS_DENIED|UNAUTHENTICATED|revoked|speaks TLS only|only its own user|access key");

    static PortCaller of(
            UserEnvironment user,
            Map<String, Integer> ports,
            Optional<Path> pem,
            boolean certified,
            Optional<String> key)
            throws IOException {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (pem.isPresent()) {
            client.sslContext(tls(pem.get(), certified).clientContext((node, chain) -> {}));
        }
        return new PortCaller(user, ports, pem, certified, key, client.build());
    }

    /** A connection sends no key by itself. */
    private static Tls tls(Path pem, boolean certified) throws IOException {
        return certified ? Tls.ofClient(pem) : Tls.ofClient(pem, UNKNOWN_KEY);
    }

    private int port(String name) {
        return Objects.requireNonNull(ports.get(name));
    }

    /** Runs {@code ftq} against the binary port, and returns its output as JSON. */
    Optional<String> ftq(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.addAll(List.of("-o", "json", "--connect", HOST + ":" + port("binary")));
        if (certified) {
            words.addAll(List.of("--certificate", pem.orElseThrow().toString()));
        }
        UserEnvironment withKey = key.filter(any -> pem.isPresent())
                .map(text -> user.with("FTQ_ACCESS_KEY", text)
                        .with("FTQ_AUTHORITY", pem.orElseThrow().toString()))
                .orElse(user);
        FtqCommand.Ended ended = new InProcessFtq(withKey).run(words);
        if (ended.code() == 0 || (ended.out() + ended.err()).contains("QUEUE_EMPTY")) {
            return Optional.of(ended.out());
        }
        return refusal(ended.out() + ended.err());
    }

    private static <T> Optional<T> refusal(String text) {
        if (!REFUSAL.matcher(text).find()) {
            throw new IllegalStateException("neither an answer nor a refusal: " + text);
        }
        return Optional.empty();
    }

    /** Makes a call, and returns its response as text. */
    Optional<String> grpc(Function<QueuesGrpc.QueuesBlockingStub, Object> call) throws IOException {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(HOST, port("grpc"), credentials())
                .build();
        Metadata headers = new Metadata();
        key.ifPresent(text ->
                headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + text));
        try {
            String response = call.apply(QueuesGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(Waits.MILLIS, TimeUnit.MILLISECONDS)
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)))
                    .toString();
            return response.startsWith("rejected") ? refusal(response) : Optional.of(response);
        } catch (StatusRuntimeException e) {
            return refusal(e.toString());
        } finally {
            channel.shutdownNow();
        }
    }

    private ChannelCredentials credentials() throws IOException {
        if (pem.isEmpty()) {
            return InsecureChannelCredentials.create();
        }
        String text = Files.readString(pem.get());
        String chain = text.substring(text.indexOf("-----BEGIN CERTIFICATE"));
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder().trustManager(bytes(chain));
        return (certified ? tls.keyManager(bytes(chain), bytes(text)) : tls).build();
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a request to the port {@code http} or {@code sqs}, and returns the body of the response. */
    Optional<String> http(String port, String method, String target, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create((pem.isEmpty() ? "http://" : "https://") + HOST + ":" + port(port) + target))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(Waits.TIMEOUT)
                .header("Ftqueue-Console", "yes");
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        key.ifPresent(text -> request.headers("Authorization", "Bearer " + text, "X-Amz-Security-Token", text));
        HttpResponse<String> response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        // With 409, the caller has the right, and the queue has no such job or group.
        return switch (response.statusCode()) {
            case 200, 201, 409 -> Optional.of(response.body());
            case 401, 403 -> Optional.empty();
            default -> refusal(response + ": " + response.body());
        };
    }

    Optional<String> page(String target) {
        return http("http", "GET", target, "");
    }

    /** Lists the accounts of the chat. */
    Optional<String> chat() throws IOException {
        try (Socket socket = connect("line")) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            send(socket, key.map(text -> "key|" + text + "\n").orElse("") + "0|\nquit\n");
            String answers = String.join("\n", lines.lines().toList());
            return answers.contains("error|") || !answers.contains("end") ? refusal(answers) : Optional.of(answers);
        }
    }

    /** Returns whether the Raft port keeps the connection for so long. With TLS, it says nothing to a caller that it admits. */
    boolean staysAtRaftPort(int millis) throws IOException {
        try (Socket socket = connect("raft")) {
            socket.setSoTimeout(millis);
            if (pem.isEmpty()) {
                Frames frames = new Frames(socket);
                String shown = key.orElse("");
                send(socket, "\0\0\0" + (char) (1 + shown.length()) + (char) Frames.HELLO + shown);
                return frames.read().kind() == Frames.HELLO;
            }
            socket.getInputStream().skipNBytes(1);
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (EOFException | SSLException | SocketException closed) {
            return false;
        }
    }

    private Socket connect(String port) throws IOException {
        Socket socket = new Socket(HOST, port(port));
        socket.setSoTimeout(Waits.MILLIS);
        return pem.isEmpty() ? socket : tls(pem.get(), certified).clientSocket(socket);
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }
}
