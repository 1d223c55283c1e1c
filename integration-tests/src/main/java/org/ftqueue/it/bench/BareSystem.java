package org.ftqueue.it.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.env.Sockets;
import org.ftqueue.it.bench.peer.ForeignServers;
import org.ftqueue.it.process.Distribution;

/** Three {@link BareNode} processes with the JVM options of FTQueue's nodes. */
final class BareSystem implements MeasuredSystem {
    private static final int NODES = 3;
    private static final int START_SECONDS = 30;

    private final Sockets sockets = Sockets.forClient(1, "bare-client");
    private final ForeignServers servers = new ForeignServers("bare");
    private final int clientPort;

    BareSystem(Distribution distribution, int firstPort) throws IOException {
        clientPort = firstPort + NODES;
        for (int node = 0; node < NODES; node++) {
            servers.startJava(
                    distribution,
                    List.of(),
                    BareNode.class,
                    Integer.toString(node),
                    Integer.toString(firstPort),
                    Integer.toString(clientPort),
                    servers.directory().resolve("data" + node).toString());
        }
    }

    @Override
    public Target connect(int connections) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (System.nanoTime() - deadline < 0) {
            for (int node = 0; node < NODES; node++) {
                if (leads(node)) {
                    return new BareTarget(sockets, clientPort + node, connections);
                }
            }
        }
        throw new IOException("no bare node leads after " + START_SECONDS + " s");
    }

    private boolean leads(int node) {
        try (BareTarget probe = new BareTarget(sockets, clientPort + node, 1)) {
            probe.push(0).get(1, TimeUnit.SECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (Exception notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        servers.close();
        sockets.close();
    }
}
