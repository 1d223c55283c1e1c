package org.ftqueue.it.sqs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.it.protocol.Json;

/** Calls the JSON API at one endpoint. Headers are given as names and values in turn. */
record JsonCaller(HttpClient http, URI endpoint) {
    record Answer(int status, String text) {
        Map<?, ?> json(int expectedStatus) {
            assertThat(status).as(text).isEqualTo(expectedStatus);
            return Json.object(text);
        }

        List<String> ids() {
            return ((List<?>) json(201).get("ids"))
                    .stream().map(String.class::cast).toList();
        }

        void isError(int expectedStatus, String reason, String hint) {
            assertThat(json(expectedStatus).get("reason")).isEqualTo(reason);
            assertThat((String) json(expectedStatus).get("hint")).contains(hint);
        }
    }

    Answer post(String path, String body, String... headers) {
        return send("POST", path, body.getBytes(UTF_8), headers).join();
    }

    Answer put(String path, String body, String... headers) {
        return send("PUT", path, body.getBytes(UTF_8), headers).join();
    }

    Answer get(String path, String... headers) {
        return send("GET", path, new byte[0], headers).join();
    }

    CompletableFuture<Answer> send(String method, String path, byte[] body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.resolve(path))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        return http.sendAsync(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new Answer(response.statusCode(), response.body()));
    }
}
