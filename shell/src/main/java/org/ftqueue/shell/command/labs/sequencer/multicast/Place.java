package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Which member a process is.
 *
 * @param self  index of its port
 * @param ports UDP ports of all members on the loopback address
 */
public record Place(int self, List<Integer> ports) {

    public Place {
        ports = List.copyOf(ports);
        if (self < 0 || self >= ports.size()) {
            throw new IllegalArgumentException("there is no member " + self + " of " + ports.size());
        }
    }

    public List<InetSocketAddress> addresses() {
        return ports.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }

    /** The same on a command line. */
    String word() {
        return self + "@" + ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static Place of(String word) {
        int at = word.indexOf('@');
        List<Integer> ports = Arrays.stream(word.substring(at + 1).split(","))
                .map(Integer::valueOf)
                .toList();
        return new Place(Integer.parseInt(word.substring(0, at)), ports);
    }
}
