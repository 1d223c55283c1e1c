package org.ftqueue.lab.sequencer.node;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.env.DatagramEndpoint;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** Asks one certain member of a sequencer group something, from a socket of its own, again until it answers. */
public final class MemberProbe {
    private static final long CORRELATION = 1;
    private static final long FIRST_REPEAT_MILLIS = 20;
    private static final long LONGEST_REPEAT_MILLIS = 200;
    private static final Header STRANGER = new Header(Header.ANY_GROUP, 0, Header.CLIENT, 0);

    private MemberProbe() {}

    /** @param id of the member that gave the report */
    public record Answer(int id, MemberReport report) {}

    /** How the member sees itself and its group; {@link UnavailableException} if it does not say so in time. */
    public static CompletableFuture<Answer> report(NodeAddress member, Duration timeout) {
        return ask(
                member,
                timeout,
                new Packet.StatusQuery(CORRELATION),
                (id, packet) -> packet instanceof Packet.StatusReport answer ? new Answer(id, answer.report()) : null);
    }

    /**
     * Asks for the digests that the member took at the number of a {@link FtqClient#digest}.
     *
     * @return empty while the member has none; fails with {@link UnavailableException} if the member does not answer in time
     */
    public static CompletableFuture<Optional<Digest>> digest(NodeAddress member, long number, Duration timeout) {
        return ask(
                        member,
                        timeout,
                        new Packet.DigestQuery(CORRELATION, number),
                        (id, packet) -> packet instanceof Packet.DigestReport report ? report : null)
                .thenApply(Packet.DigestReport::digest);
    }

    /** Who makes the group; {@link UnavailableException} if the member does not say so in time. */
    public static CompletableFuture<Packet.Welcome> welcome(NodeAddress member, Duration timeout) {
        return ask(
                member,
                timeout,
                new Packet.ClientHello(),
                (id, packet) -> packet instanceof Packet.Welcome welcome ? welcome : null);
    }

    /**
     * Whether a process can become a member, and what all members have alike.
     *
     * @param contact any member of the group
     * @param address where others would reach the new one
     * @return fails with {@link RefusedException} if it cannot, with {@link UnavailableException} if nobody says so in time
     */
    public static CompletableFuture<Packet.JoinOffer> offer(
            NodeAddress contact, int member, ReplyAddress address, Duration timeout) {
        return ask(contact, timeout, new Packet.JoinQuery(CORRELATION, member, address), (id, packet) -> {
            refuse(packet);
            return packet instanceof Packet.JoinOffer offer ? offer : null;
        });
    }

    /** Asks a member to leave its group; it goes some time later. Fails as {@link #offer} does. */
    public static CompletableFuture<MemberReport> leave(NodeAddress member, Duration timeout) {
        return ask(member, timeout, new Packet.LeaveQuery(CORRELATION), (id, packet) -> {
            refuse(packet);
            return packet instanceof Packet.StatusReport answer ? answer.report() : null;
        });
    }

    private static void refuse(Packet packet) {
        if (packet instanceof Packet.Refused refused && refused.why() != JoinRefusal.NOT_YET) {
            throw new RefusedException(refused.hint());
        }
    }

    /** The member does not do what it was asked, and says why in one line. */
    public static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RefusedException(String hint) {
            super(hint);
        }
    }

    /** @param answer null for a packet that is none; what it throws ends the question */
    private static <T> CompletableFuture<T> ask(
            NodeAddress member, Duration timeout, Packet question, BiFunction<Integer, Packet, T> answer) {
        EventThread thread = ClientThreads.next();
        Asking<T> asking = new Asking<>(thread, question, answer);
        thread.schedule(
                timeout.toMillis(), () -> asking.failed(member + " did not answer in " + timeout.toMillis() + " ms"));
        NameResolver.system()
                .addresses(member.host())
                .whenComplete((found, unknown) -> thread.execute(() -> {
                    if (unknown == null) {
                        asking.ask(found.stream()
                                .map(host -> new InetSocketAddress(host, member.port()))
                                .toList());
                    } else {
                        asking.failed("no address is known for the host " + member.host());
                    }
                }));
        return asking.result;
    }

    private static final class Asking<T> implements DatagramEndpoint.Handler {
        private final EventThread thread;
        private final byte[] question;
        private final BiFunction<Integer, Packet, T> answer;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private List<InetSocketAddress> member;
        private DatagramEndpoint endpoint;

        Asking(EventThread thread, Packet question, BiFunction<Integer, Packet, T> answer) {
            WireWriter out = new WireWriter();
            PacketCodec.encode(out, STRANGER, question);
            this.thread = thread;
            this.question = out.toByteArray();
            this.answer = answer;
        }

        /** @param known where the member may be */
        void ask(List<InetSocketAddress> known) {
            member = known;
            ClientThreads.SOCKETS.openDatagrams(thread, this);
        }

        @Override
        public void opened(DatagramEndpoint opened) {
            endpoint = opened;
            if (result.isDone()) {
                endpoint.close();
            } else {
                send(FIRST_REPEAT_MILLIS);
            }
        }

        private void send(long repeatMillis) {
            if (!result.isDone()) {
                member.forEach(address -> endpoint.send(question, 0, question.length, address));
                thread.schedule(repeatMillis, () -> send(Math.min(2 * repeatMillis, LONGEST_REPEAT_MILLIS)));
            }
        }

        @Override
        public void received(byte[] bytes, int count) {
            if (PacketCodec.decode(bytes, 0, count, Header.ANY_GROUP) instanceof Datagram datagram) {
                try {
                    T found = answer.apply(datagram.header().sender(), datagram.packet());
                    if (found != null && result.complete(found)) {
                        endpoint.close();
                    }
                } catch (RefusedException refused) {
                    if (result.completeExceptionally(refused)) {
                        endpoint.close();
                    }
                }
            }
        }

        @Override
        public void burstEnded() {
            // What came was looked at one by one.
        }

        @Override
        public void failed(String why) {
            if (result.completeExceptionally(new UnavailableException(why)) && endpoint != null) {
                endpoint.close();
            }
        }
    }
}
