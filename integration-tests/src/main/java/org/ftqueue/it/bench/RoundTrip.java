package org.ftqueue.it.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.link.Links;

/** A round trip between any two nodes, half of it in each direction. */
record RoundTrip(double millis) {
    static final RoundTrip NONE = new RoundTrip(0);

    /** Between two places where no node is. */
    private static final Link PROBED = new Link(LinkedSystem.NODES + 1, LinkedSystem.NODES + 2);

    private static final int PROBES = 31;
    private static final int TIMEOUT_MILLIS = 60_000;

    /** Applies this round trip to all connections between nodes, open or future. */
    void applyTo(Links links) {
        List<Link> between = new ArrayList<>();
        for (int from = 1; from <= PROBED.to(); from++) {
            for (int to = 1; to <= PROBED.to(); to++) {
                between.add(new Link(from, to));
            }
        }
        links.set(between, Condition.slow(Duration.ofNanos(Math.round(millis * 1e6 / 2))));
    }

    /** Returns the median time in milliseconds that a byte takes through the links and back. Blocks. */
    static double measure(Links links) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName(Links.home(PROBED.to())))) {
            listener.setSoTimeout(TIMEOUT_MILLIS);
            links.open(PROBED, List.of(listener.getLocalPort()));
            try (Socket caller = new Socket(InetAddress.getByName(Links.address(PROBED)), listener.getLocalPort());
                    Socket called = listener.accept()) {
                List<Double> times = new ArrayList<>();
                for (int probe = 0; probe < PROBES; probe++) {
                    long start = System.nanoTime();
                    caller.getOutputStream().write(probe);
                    called.getOutputStream().write(called.getInputStream().read());
                    if (caller.getInputStream().read() != probe) {
                        throw new IOException("the link closed the connection of the probe");
                    }
                    times.add((System.nanoTime() - start) / 1e6);
                }
                return Spread.of(times).median();
            }
        }
    }

    @Override
    public String toString() {
        return BigDecimal.valueOf(millis).stripTrailingZeros().toPlainString() + " ms";
    }
}
