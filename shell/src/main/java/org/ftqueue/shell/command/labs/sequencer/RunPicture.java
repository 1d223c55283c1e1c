package org.ftqueue.shell.command.labs.sequencer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.MemberEvent;
import org.ftqueue.lab.spacetime.Event;
import org.ftqueue.lab.spacetime.Message;
import org.ftqueue.lab.spacetime.SpaceTime;
import org.ftqueue.lab.spacetime.Span;
import org.jspecify.annotations.Nullable;

/**
 * Turns a recorded run into a space-time diagram. Each dot, arrow and bar comes from recorded entries. Packets about
 * earlier numbers and repeated copies of a client's request are left out.
 */
final class RunPicture {
    private static final String CLIENT = "client";

    /** A datagram between members that was sent by the event with this id, and has not arrived. */
    private record InFlight(String event, int from, int to, String packet) {}

    /** A turn or a gap that has not ended. */
    private record Open(int member, Span.Kind kind, String label, long fromNanos) {}

    private final Packet.Order before;
    private final long startNanos;
    private final EventText text = new EventText(this::item);
    private final List<Event> events = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    private final List<Span> spans = new ArrayList<>();
    private final List<InFlight> inFlight = new ArrayList<>();
    private final List<Open> open = new ArrayList<>();
    private final Map<String, String> pushes = new HashMap<>();
    private final Map<String, String> replies = new HashMap<>();
    private final Set<String> requestsSeen = new HashSet<>();
    private final Map<Integer, List<String>> orders = new HashMap<>();
    private long nowNanos;

    private RunPicture(LossExperiment.Run run) {
        before = run.before();
        startNanos = run.entries().get(0).atNanos();
    }

    /** Returns the diagram of the run. */
    static SpaceTime of(LossExperiment.Run run) {
        RunPicture picture = new RunPicture(run);
        // The turn for the first number came before the first push.
        long first = run.before().number() + 1;
        picture.open.add(new Open((int) (first % LossExperiment.MEMBERS), Span.Kind.TURN, turnLabel(first), 0));
        run.entries().forEach(picture::add);
        return picture.finish();
    }

    /** Returns the sentences that explain the diagram of the run, in the order of the story. */
    static List<String> explanation(LossExperiment.Run run) {
        long first = run.before().number() + 1;
        return List.of(
                "The client sends each of its requests A, B and C to all members.",
                "The members take turns (blue bars). Of n members, member k mod n gives the number k to a request,"
                        + " announces that in an ORDER datagram, and replies to the client.",
                "The ORDER for #" + first + " is lost on its way to member 0 (red cross).",
                "Member 0 hears of a later number and finds the gap. It delivers nothing for now (yellow bar).",
                "Member 0 sends a negative acknowledgement (NACK), and another member resends the ORDER.",
                "Every member delivers the requests, that is, applies them to its queues, in the same order (green dots).");
    }

    private void add(Recording.Entry entry) {
        nowNanos = entry.atNanos() - startNanos;
        Recording.Step step = entry.step();
        if (step instanceof Recording.Pushed pushed) {
            pushes.put(pushed.item(), dot(CLIENT, Event.Kind.SEND, "sends " + pushed.item() + " to all"));
        } else if (step instanceof Recording.Answered answered) {
            arrow(replies.get(answered.item()), dot(CLIENT, Event.Kind.RECEIVE, "gets reply " + answered.item()));
        } else if (step instanceof Recording.Lost lost) {
            arrived(lost.from(), lost.to(), lost.order())
                    .ifPresent(sent -> messages.add(new Message.Lost(
                            sent, name(lost.to()), nowNanos, "#" + lost.order().number() + " lost")));
        } else if (step instanceof Recording.AtMember at) {
            add(at.member(), at.event());
        }
    }

    private void add(int member, MemberEvent event) {
        if (event instanceof MemberEvent.Received received && isNew(received.packet())) {
            received(member, received);
        } else if (event instanceof MemberEvent.Multicast multicast && isNew(multicast.packet())) {
            end(member, Span.Kind.TURN);
            String id = dot(member, Event.Kind.SEND, text.of(multicast.packet()), event);
            for (int to = 0; to < LossExperiment.MEMBERS; to++) {
                if (to != member) {
                    inFlight.add(new InFlight(id, member, to, text.of(multicast.packet())));
                }
            }
        } else if (event instanceof MemberEvent.Sent sent && isNew(sent.packet())) {
            String packet = text.of(sent.packet());
            String label = sent.packet() instanceof Packet.Order order ? "repair: resends #" + order.number() : packet;
            inFlight.add(new InFlight(dot(member, Event.Kind.SEND, label, event), member, sent.to(), packet));
        } else if (event instanceof MemberEvent.Turn turn && turn.number() > before.number() + 1) {
            open.add(new Open(member, Span.Kind.TURN, turnLabel(turn.number()), nowNanos));
        } else if (event instanceof MemberEvent.Gap gap) {
            String label = gap.hasOrder() ? "awaits data of #" + gap.number() : "gap: #" + gap.number() + " missing";
            open.add(new Open(member, Span.Kind.STALL, label, nowNanos));
        } else if (event instanceof MemberEvent.Delivered delivered) {
            delivered(member, delivered);
        } else if (event instanceof MemberEvent.Replied replied && isNew(replied.frame())) {
            replies.put(item(replied.frame()), dot(member, Event.Kind.SEND, "replies", event));
        }
    }

    private void received(int member, MemberEvent.Received event) {
        if (event.from() == Header.CLIENT) {
            if (event.packet() instanceof Packet.Data data && requestsSeen.add(member + item(data.id()))) {
                arrow(pushes.get(item(data.id())), dot(member, Event.Kind.RECEIVE, "", event));
            }
            return;
        }
        String label = event.packet() instanceof Packet.Order order
                ? "gets ORDER #" + order.number()
                : "gets " + text.of(event.packet());
        arrived(event.from(), member, event.packet())
                .ifPresent(sent -> arrow(sent, dot(member, Event.Kind.RECEIVE, label, event)));
    }

    private void delivered(int member, MemberEvent.Delivered event) {
        end(member, Span.Kind.STALL);
        List<String> items = event.order().frames().stream().map(this::item).toList();
        orders.computeIfAbsent(member, any -> new ArrayList<>()).addAll(items);
        dot(member, Event.Kind.APPLY, "delivers " + String.join(" ", items), event);
    }

    /** Loopback keeps the order of datagrams, so the oldest equal one is the one that arrived. */
    private Optional<String> arrived(int from, int to, Packet.Protocol packet) {
        String what = text.of(packet);
        Optional<InFlight> oldest = inFlight.stream()
                .filter(one ->
                        one.from() == from && one.to() == to && one.packet().equals(what))
                .findFirst();
        oldest.ifPresent(inFlight::remove);
        return oldest.map(InFlight::event);
    }

    private void end(int member, Span.Kind kind) {
        for (Open one : List.copyOf(open)) {
            if (one.member() == member && one.kind() == kind) {
                open.remove(one);
                spans.add(Span.of(name(member), one.fromNanos(), nowNanos, kind, one.label()));
            }
        }
    }

    private SpaceTime finish() {
        inFlight.forEach(one -> messages.add(new Message.UnderWay(one.event(), name(one.to()), "")));
        List<String> processes = new ArrayList<>(List.of(CLIENT));
        for (int member = 0; member < LossExperiment.MEMBERS; member++) {
            processes.add(name(member));
            dot(name(member), Event.Kind.APPLY, "result: " + String.join(" ", orders.getOrDefault(member, List.of())));
        }
        return new SpaceTime(
                "The rotating sequencer repairs a lost datagram",
                "A real run of three members and one client over loopback UDP. Time runs down. Numbers up to #"
                        + before.number()
                        + " were used before the picture starts. One ORDER is dropped on purpose, and timers are slowed:"
                        + " a NACK follows after about " + LossExperiment.NACK_MILLIS + " ms instead of 0.1 ms."
                        + " Heartbeats and repeated copies of requests and replies are not drawn.",
                processes,
                events,
                messages,
                spans);
    }

    private boolean isNew(Packet.Protocol packet) {
        if (packet instanceof Packet.Data data) {
            return isNew(data.id());
        } else if (packet instanceof Packet.Order order) {
            return order.number() > before.number();
        } else if (packet instanceof Packet.Nack nack) {
            return nack.orders().stream().anyMatch(range -> range.from() > before.number())
                    || nack.frames().stream().anyMatch(this::isNew);
        }
        return packet instanceof Packet.Probe probe && probe.number() > before.number();
    }

    private boolean isNew(FrameId frame) {
        return index(frame) >= 0;
    }

    /** The only client sends each push in a frame of its own, and numbers its frames without gaps. */
    private long index(FrameId frame) {
        return frame.sequence() - before.frames().get(0).sequence() - 1;
    }

    private String item(FrameId frame) {
        long index = index(frame);
        return index >= 0 && index < LossExperiment.ITEMS.size()
                ? LossExperiment.ITEMS.get((int) index)
                : frame.toString();
    }

    private String dot(int member, Event.Kind kind, String label, MemberEvent event) {
        String id = Integer.toString(events.size());
        events.add(Event.of(id, name(member), nowNanos, kind, label)
                .withDetails(List.of(name(member) + " " + text.of(event))));
        return id;
    }

    private String dot(String process, Event.Kind kind, String label) {
        String id = Integer.toString(events.size());
        events.add(Event.of(id, process, nowNanos, kind, label));
        return id;
    }

    private void arrow(@Nullable String from, String to) {
        if (from != null) {
            messages.add(new Message.Delivered(from, to, ""));
        }
    }

    private static String turnLabel(long number) {
        return "turn: " + number + " mod " + LossExperiment.MEMBERS + " = " + number % LossExperiment.MEMBERS;
    }

    private static String name(int member) {
        return "member " + member;
    }
}
