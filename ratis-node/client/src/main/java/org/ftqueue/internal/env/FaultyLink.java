package org.ftqueue.internal.env;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds back what one connection carries while its link is cut or slow, and keeps the order. Who sends into a cut link notices
 * nothing, as with a network that loses packets. Only the end of the connection is told at once, whatever the link is like.
 */
public class FaultyLink extends ChannelDuplexHandler {
    private final Supplier<LinkFault> fault;
    private final Clock clock;
    private final Direction there = new Direction();
    private final Direction back = new Direction();

    /** Creates the handler for one connection. It asks {@code fault} for each message, on the event thread. */
    public FaultyLink(Supplier<LinkFault> fault, Clock clock) {
        this.fault = fault;
        this.clock = clock;
    }

    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise connected) {
        long patienceMillis = context.channel().config().getConnectTimeoutMillis();
        long deadlineNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
        connect(context, remote, local, connected, deadlineNanos);
    }

    private void connect(
            ChannelHandlerContext context,
            SocketAddress remote,
            SocketAddress local,
            ChannelPromise connected,
            long deadlineNanos) {
        if (!fault.get().cut()) {
            context.connect(remote, local, connected);
        } else if (clock.monotonicNanos() - deadlineNanos >= 0) {
            connected.tryFailure(new ConnectTimeoutException("connection timed out: " + remote));
        } else {
            lookAgain(context, () -> connect(context, remote, local, connected, deadlineNanos));
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
        if (there.isFree()) {
            context.write(message, written);
        } else if (fault.get().cut()) {
            written.trySuccess();
            there.hold(context, message, context::writeAndFlush);
        } else {
            there.hold(context, message, late -> context.writeAndFlush(late, written));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (back.isFree()) {
            context.fireChannelRead(message);
        } else {
            // Handlers such as that of HTTP/2 flush their answers only at the end of a read.
            back.hold(context, message, late -> context.fireChannelRead(late).fireChannelReadComplete());
        }
    }

    /** A peer that closes only its sending side does so after its last bytes. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        boolean endOfInput =
                event instanceof ChannelInputShutdownEvent || event instanceof ChannelInputShutdownReadComplete;
        if (endOfInput && !back.isFree()) {
            back.hold(context, event, context::fireUserEventTriggered);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!fault.get().cut()) {
            // What the peer sent before it closed the connection is not lost.
            back.deliver(message -> true);
        }
        there.drop();
        back.drop();
        context.fireChannelInactive();
    }

    private static void lookAgain(ChannelHandlerContext context, Runnable look) {
        context.executor().schedule(look, LinkFaults.LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private record Held(Object message, long dueNanos, Consumer<Object> receiver) {}

    /** What is on its way in one direction. */
    private final class Direction {
        private final ArrayDeque<Held> held = new ArrayDeque<>();

        boolean isFree() {
            return held.isEmpty() && fault.get().isNone();
        }

        void hold(ChannelHandlerContext context, Object message, Consumer<Object> receiver) {
            long delayNanos = TimeUnit.MILLISECONDS.toNanos(fault.get().delayMillis());
            held.add(new Held(message, clock.monotonicNanos() + delayNanos, receiver));
            if (held.size() == 1) {
                lookAgain(context, () -> deliver(context));
            }
        }

        private void deliver(ChannelHandlerContext context) {
            deliver(this::arrives);
            if (!held.isEmpty()) {
                lookAgain(context, () -> deliver(context));
            }
        }

        void deliver(Predicate<Held> arrives) {
            while (!held.isEmpty() && arrives.test(held.peek())) {
                Held next = held.remove();
                next.receiver().accept(next.message());
            }
        }

        private boolean arrives(Held message) {
            LinkFault now = fault.get();
            return now.isNone() || !now.cut() && clock.monotonicNanos() - message.dueNanos() >= 0;
        }

        void drop() {
            held.forEach(each -> ReferenceCountUtil.release(each.message()));
            held.clear();
        }
    }
}
