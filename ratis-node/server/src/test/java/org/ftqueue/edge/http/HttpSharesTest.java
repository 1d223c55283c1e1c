package org.ftqueue.edge.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.junit.jupiter.api.Test;

/** One caller cannot take the memory or the connections of a port from the others. */
class HttpSharesTest {
    private final VirtualThread thread = new VirtualThread(new VirtualClock());

    @Test
    void aRequestBehindAnUnansweredOneStaysBytesAndIsCounted() {
        HttpCodec codec = new HttpCodec(100_000);
        codec.add("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(codec.next()).isInstanceOf(HttpCodec.Complete.class);
        String chunks =
                "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n" + "1\r\na\r\n".repeat(10_000);
        codec.add(chunks.getBytes(StandardCharsets.US_ASCII));

        assertThat(codec.heldBytes()).isEqualTo(chunks.length());
    }

    private record Owned(String owner) implements HttpConnections.Responder {
        @Override
        public void respond(HttpRequest request, Connection connection, Consumer<HttpResponse> answer) {}
    }

    @Test
    void aFullPortEvictsFromTheIdentityWithTheMostConnections() {
        List<String> owners = List.of("quiet", "busy", "busy", "busy", "new");
        Iterator<String> next = owners.iterator();
        HttpConnections port = new HttpConnections(new HttpLimits(3, 100, 20_000), () -> new Owned(next.next()));
        List<String> evicted = new ArrayList<>();
        owners.forEach(owner -> port.accept().opened(new FakeConnection(thread) {
            @Override
            public void close() {
                evicted.add(owner);
            }
        }));

        assertThat(evicted).containsExactly("busy", "busy");
    }
}
