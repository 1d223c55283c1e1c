package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;

/**
 * Runs a script and writes down what happens. Lines that begin with a blank are what happened, the others are commands:
 *
 * <pre>
 * members 3              begins; every datagram takes 0.02 ms
 * lose ORDER from 1 to 2 the next packet of that kind from 1 to 2 does not arrive
 * client a/1             the client sends its frame to every member
 * client a/1 to 0 2      or to some of them
 * run 5                  so many milliseconds pass
 * </pre>
 *
 * <p>Saying where one stands is left out, unless it tells the listener something; a line starting with # is comment.
 */
final class Scenario {
    private static final long HOP_NANOS = 20_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private record Loss(String kind, int from, int to) {}

    private final StringBuilder transcript = new StringBuilder();
    private final List<Loss> losses = new ArrayList<>();
    private Group group;

    /** The commands of the script, with what happens in between. */
    static String transcript(String script) {
        Scenario scenario = new Scenario();
        script.lines().filter(line -> !line.startsWith(" ")).forEach(scenario::command);
        return scenario.transcript.toString();
    }

    private void command(String line) {
        transcript.append(line).append('\n');
        String[] words = line.split(" ");
        switch (words[0]) {
            case "", "#" -> {}
            case "members" -> group = group(Integer.parseInt(words[1]));
            case "lose" -> losses.add(new Loss(words[1], Integer.parseInt(words[3]), Integer.parseInt(words[5])));
            case "client" -> client(Packets.data(words[1]), members(words));
            case "run" -> group.run((long) (Double.parseDouble(words[1]) * NANOS_PER_MILLI));
            default -> throw new IllegalArgumentException("no such command: " + line);
        }
    }

    private Group group(int members) {
        List<SequencerSettings> settings = IntStream.range(0, members)
                .mapToObj(self -> SequencerSettings.of(members, self))
                .toList();
        return new Group(
                settings,
                1,
                (from, to, packet) -> isLost(from, to, packet) ? List.of() : List.of(HOP_NANOS),
                this::did);
    }

    private int[] members(String[] words) {
        return words.length == 2
                ? IntStream.range(0, group.members()).toArray()
                : Arrays.stream(words).skip(3).mapToInt(Integer::parseInt).toArray();
    }

    private void client(Packet.Data data, int[] members) {
        for (int member : members) {
            group.send(Header.CLIENT, member, data);
        }
    }

    private boolean isLost(int from, int to, Packet.Protocol packet) {
        boolean lost = losses.remove(new Loss(kind(packet), from, to));
        if (lost) {
            write(from + " -> " + to + "  " + text(packet) + " is lost");
        }
        return lost;
    }

    private void did(long nowNanos, int member, Action action) {
        if (action instanceof Action.Multicast multicast) {
            if (!(multicast.packet() instanceof Packet.Status status) || tellsSomething(status)) {
                write(member + " -> *  " + text(multicast.packet()));
            }
        } else if (action instanceof Action.Send send) {
            write(member + " -> " + send.member() + "  " + text(send.packet()));
        } else if (action instanceof Action.Deliver deliver) {
            write(member + " delivers " + deliver.order().number() + (deliver.mine() ? " and replies" : ""));
        } else if (action instanceof Action.RepeatReply repeat) {
            write(member + " repeats its reply to " + Packets.name(repeat.frame()) + " if it has one");
        } else {
            write(member + " " + action);
        }
    }

    private boolean tellsSomething(Packet.Status status) {
        return IntStream.range(0, group.members())
                .anyMatch(member -> group.core(member).figures().highest() < status.highest());
    }

    private void write(String what) {
        transcript.append(String.format("  %6.2f  %s%n", group.nowNanos() / NANOS_PER_MILLI, what));
    }

    private static String kind(Packet.Protocol packet) {
        return packet.getClass().getSimpleName().toUpperCase(Locale.ROOT);
    }

    private static String text(Packet.Protocol packet) {
        return kind(packet) + " " + body(packet);
    }

    private static String body(Packet.Protocol packet) {
        if (packet instanceof Packet.Data data) {
            return Packets.name(data.id());
        } else if (packet instanceof Packet.Order order) {
            return order.number() + " = " + names(order.frames());
        } else if (packet instanceof Packet.Nack nack) {
            String orders = nack.orders().stream()
                    .map(range -> range.count() == 1
                            ? "number " + range.from()
                            : "numbers " + range.from() + " to " + (range.from() + range.count() - 1))
                    .collect(Collectors.joining(", "));
            return String.join(
                    " and ",
                    Arrays.stream(new String[] {orders, names(nack.frames())})
                            .filter(part -> !part.isEmpty())
                            .toList());
        } else if (packet instanceof Packet.Probe probe) {
            return Long.toString(probe.number());
        } else {
            Packet.Status status = (Packet.Status) packet;
            return "ordered below " + status.nextOrdered() + ", heard of numbers below " + status.highest();
        }
    }

    private static String names(List<FrameId> frames) {
        return frames.stream().map(Packets::name).collect(Collectors.joining(" "));
    }
}
