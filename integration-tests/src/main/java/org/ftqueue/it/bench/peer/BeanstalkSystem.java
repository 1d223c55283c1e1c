package org.ftqueue.it.bench.peer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.it.bench.MeasuredSystem;
import org.ftqueue.it.bench.Target;

/** One server, which replicates nothing, and forces each write to the disk. */
public final class BeanstalkSystem implements MeasuredSystem {
    private final ForeignServers servers = new ForeignServers("beanstalkd");
    private final int port = ForeignServers.freePort();

    public BeanstalkSystem() throws IOException {
        servers.start(
                "beanstalkd",
                "-l",
                "127.0.0.1",
                "-p",
                Integer.toString(port),
                "-f0",
                "-b",
                servers.directory().toString());
        servers.awaitListening(port);
    }

    @Override
    public Target connect(int connections) throws IOException {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            clients.add(new Client(new Socket(InetAddress.getLoopbackAddress(), port)));
        }
        BlockingCalls calls = new BlockingCalls(connections);
        return new Target.Workers() {
            @Override
            public CompletableFuture<?> push(int slot) {
                return calls.run(() -> clients.get(slot % connections).ask("put 0 0 60 4\r\n1042", "INSERTED"));
            }

            @Override
            public CompletableFuture<?> work(int slot) {
                return calls.run(() -> clients.get(slot % connections).work());
            }

            @Override
            public void close() {
                calls.close();
                clients.forEach(Client::close);
            }
        };
    }

    @Override
    public void close() {
        servers.close();
    }

    /** One connection, with one request at a time. */
    private record Client(Socket socket, InputStream in, OutputStream out) {
        Client(Socket socket) throws IOException {
            this(
                    socket,
                    new BufferedInputStream(socket.getInputStream()),
                    new BufferedOutputStream(socket.getOutputStream()));
            socket.setTcpNoDelay(true);
        }

        synchronized void work() throws IOException {
            String id = ask("reserve", "RESERVED").split(" ")[1];
            line();
            ask("delete " + id, "DELETED");
        }

        synchronized String ask(String request, String expected) throws IOException {
            out.write((request + "\r\n").getBytes(StandardCharsets.US_ASCII));
            out.flush();
            String answer = line();
            if (!answer.startsWith(expected)) {
                throw new IOException(answer);
            }
            return answer;
        }

        private String line() throws IOException {
            StringBuilder line = new StringBuilder();
            int c;
            while ((c = in.read()) != '\n') {
                if (c < 0) {
                    throw new IOException("closed");
                }
                line.append((char) c);
            }
            return line.toString().strip();
        }

        void close() {
            try {
                socket.close();
            } catch (IOException gone) {
                // That is what was wanted.
            }
        }
    }
}
