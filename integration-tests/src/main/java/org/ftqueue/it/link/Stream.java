package org.ftqueue.it.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One direction of one connection: takes what arrives at one end and hands it to the other when the link lets it. */
final class Stream extends ChannelInboundHandlerAdapter {
    /** More than this waits in the sender's socket if the link is cut or narrow, or the receiver does not keep up. */
    private static final int MOST_HELD_BYTES = 1 << 20;

    private final Link link;
    private final Supplier<Condition> condition;
    private final LongSupplier distanceNanos;
    private final Channel from;
    private final Channel to;
    private final Deque<Held> held = new ArrayDeque<>();
    private int heldBytes;
    private long lastDueNanos;
    private ScheduledFuture<?> waiting;

    /**
     * @param bytes null for the end of the connection
     * @param earliestNanos when it is due on a good link
     */
    private record Held(ByteBuf bytes, long earliestNanos, long dueNanos) {}

    /** All of one event loop, and only there. */
    Stream(Link link, Supplier<Condition> condition, LongSupplier distanceNanos, Channel from, Channel to) {
        this.link = link;
        this.condition = condition;
        this.distanceNanos = distanceNanos;
        this.from = from;
        this.to = to;
        // Nobody would take it any more, nor give its memory back.
        to.closeFuture().addListener(closed -> drop());
    }

    Link link() {
        return link;
    }

    List<Channel> ends() {
        return List.of(from, to);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        hold(bytes, bytes.readableBytes());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        hold(null, 0);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
        from.close();
    }

    private void hold(ByteBuf bytes, int count) {
        if (!to.isOpen()) {
            if (bytes != null) {
                bytes.release();
            }
            return;
        }
        Condition now = condition.get();
        if (now.equals(Condition.GOOD)) {
            lastDueNanos = System.nanoTime();
        }
        long due = Math.max(lastDueNanos, System.nanoTime() + now.delay().toNanos());
        if (now.bytesPerSecond() > 0) {
            due += TimeUnit.SECONDS.toNanos(count) / now.bytesPerSecond();
        }
        lastDueNanos = due;
        held.add(new Held(bytes, System.nanoTime() + distanceNanos.getAsLong(), due));
        heldBytes += count;
        pass();
    }

    /** Hands over what is due. Also to be called when the condition of the link has changed, or the other end has room. */
    void pass() {
        if (waiting != null) {
            waiting.cancel(false);
            waiting = null;
        }
        while (!held.isEmpty() && !condition.get().cut() && to.isWritable()) {
            boolean good = condition.get().equals(Condition.GOOD);
            Held first = held.element();
            long left = (good ? first.earliestNanos() : Math.max(first.earliestNanos(), first.dueNanos()))
                    - System.nanoTime();
            if (left > 0) {
                waiting = from.eventLoop().schedule(this::pass, left, TimeUnit.NANOSECONDS);
                break;
            }
            Held next = held.remove();
            if (next.bytes() == null) {
                to.close();
            } else {
                heldBytes -= next.bytes().readableBytes();
                to.writeAndFlush(next.bytes());
            }
        }
        // A limit on bytes that only wait for their time would be a limit on the bandwidth.
        Condition now = condition.get();
        boolean congested = now.cut() || now.bytesPerSecond() > 0 || !to.isWritable();
        from.config().setAutoRead(!congested || heldBytes < MOST_HELD_BYTES);
    }

    /** Throws away what was on its way. */
    void drop() {
        held.stream()
                .filter(each -> each.bytes() != null)
                .forEach(each -> each.bytes().release());
        held.clear();
        heldBytes = 0;
    }
}
