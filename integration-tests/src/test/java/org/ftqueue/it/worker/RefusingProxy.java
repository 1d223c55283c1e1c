package org.ftqueue.it.worker;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.wire.ClientFrame;
import org.ftqueue.wire.FrameCodec;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;

/** Stands before a node, and refuses each request that has a {@link #mark}. For refusals that a healthy node does not give. Thread-safe. */
final class RefusingProxy implements AutoCloseable {
    static final String HINT = "as scripted";

    private static final Pattern MARK = Pattern.compile("<(once|always):(\\w+):[^>]*>");

    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("refusing-proxy"));
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener;

    RefusingProxy(NodeAddress address) throws IOException {
        listener = new ServerSocket(FreePorts.take(1).remove(), 256, InetAddress.getLoopbackAddress());
        threads.execute(() -> {
            try {
                while (true) {
                    Socket worker = listener.accept();
                    Socket node = new Socket(address.host(), address.port());
                    threads.execute(() -> copy(worker, node, this::refusal));
                    threads.execute(() -> copy(node, worker, frame -> Optional.empty()));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    static String mark(Reason reason, boolean once, String name) {
        return "<" + (once ? "once:" : "always:") + reason + ":" + name + ">";
    }

    boolean hasRefused(String text) {
        return refused.stream().anyMatch(text::contains);
    }

    NodeAddress address() {
        return new NodeAddress("127.0.0.1", listener.getLocalPort());
    }

    private Optional<byte[]> refusal(byte[] frame) {
        Matcher mark = MARK.matcher(new String(frame, StandardCharsets.ISO_8859_1));
        if (!mark.find() || (!refused.add(mark.group()) && mark.group(1).equals("once"))) {
            return Optional.empty();
        }
        WireReader in = new WireReader(frame);
        in.i32("checksum");
        var request = (ClientFrame.Submit) FrameCodec.decodeClient(in);
        WireWriter answer = new WireWriter();
        FrameCodec.answer(answer, request.correlation(), Outcome.rejected(Reason.valueOf(mark.group(2)), HINT));
        return Optional.of(answer.toByteArray());
    }

    private static void copy(Socket from, Socket to, Function<byte[], Optional<byte[]>> answers) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            while (true) {
                byte[] frame = in.readNBytes(in.readInt());
                Optional<byte[]> answer = answers.apply(frame);
                Socket receiver = answer.isPresent() ? from : to;
                synchronized (receiver) {
                    receiver.getOutputStream()
                            .write(answer.orElseGet(() -> new WireWriter()
                                    .u32(frame.length)
                                    .raw(frame)
                                    .toByteArray()));
                }
            }
        } catch (IOException ended) {
            // Both sides see a closed connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
