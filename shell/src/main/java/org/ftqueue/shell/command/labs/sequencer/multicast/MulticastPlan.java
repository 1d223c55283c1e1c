package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.util.List;

/**
 * How hard, for how long, over which network. Each member first warms up with a bounded number of messages on their way,
 * then sends a few for the sake of their latency, then as many as it can.
 *
 * @param members       processes
 * @param loss          share of datagrams that every member loses on receipt, data and control alike
 * @param datagramBytes longest datagram; messages are bundled up to it
 * @param strict        no bundling: one message under each number
 * @param messageBytes  length of a message
 * @param warmupSeconds before the latency is measured, and of full load before the rate is
 * @param lowSeconds    of {@link #LOW_RATE} messages a second; 0 leaves the latency out
 * @param seconds       of full load that are measured
 */
public record MulticastPlan(
        int members,
        double loss,
        int datagramBytes,
        boolean strict,
        int messageBytes,
        int warmupSeconds,
        int lowSeconds,
        int seconds) {
    /** Messages a second and member while latency is measured. */
    public static final int LOW_RATE = 100;

    private static final int MAX_MEMBERS = 64;
    private static final int MAX_SECONDS = 3_600;

    public MulticastPlan {
        require(members >= 1 && members <= MAX_MEMBERS, "--members is 1 to " + MAX_MEMBERS + ", not " + members);
        require(loss >= 0 && loss < 1, "--loss must be a fraction below 1, not " + loss);
        require(
                messageBytes >= Message.MIN_BYTES && messageBytes <= datagramBytes / 2,
                "--size is " + Message.MIN_BYTES + " to half a datagram, " + datagramBytes / 2 + ", not "
                        + messageBytes);
        require(
                warmupSeconds >= 0 && warmupSeconds <= MAX_SECONDS,
                "--warmup is 0 to " + MAX_SECONDS + ", not " + warmupSeconds);
        require(lowSeconds >= 0 && lowSeconds <= MAX_SECONDS, "--low is 0 to " + MAX_SECONDS + ", not " + lowSeconds);
        require(seconds >= 1 && seconds <= MAX_SECONDS, "--seconds is 1 to " + MAX_SECONDS + ", not " + seconds);
    }

    private static void require(boolean right, String rule) {
        if (!right) {
            throw new IllegalArgumentException(rule);
        }
    }

    /** The same on a command line. */
    List<String> words() {
        return List.of(
                Integer.toString(members),
                Double.toString(loss),
                Integer.toString(datagramBytes),
                Boolean.toString(strict),
                Integer.toString(messageBytes),
                Integer.toString(warmupSeconds),
                Integer.toString(lowSeconds),
                Integer.toString(seconds));
    }

    static MulticastPlan of(List<String> words) {
        return new MulticastPlan(
                Integer.parseInt(words.get(0)),
                Double.parseDouble(words.get(1)),
                Integer.parseInt(words.get(2)),
                Boolean.parseBoolean(words.get(3)),
                Integer.parseInt(words.get(4)),
                Integer.parseInt(words.get(5)),
                Integer.parseInt(words.get(6)),
                Integer.parseInt(words.get(7)));
    }
}
