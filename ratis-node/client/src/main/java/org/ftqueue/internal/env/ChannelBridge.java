package org.ftqueue.internal.env;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.Caller;

/** A Netty channel as a {@link Connection}. */
public final class ChannelBridge extends ChannelInboundHandlerAdapter implements Connection {
    public static final long CLOSE_MILLIS = 1_000;
    public static final long HANDSHAKE_MILLIS = 10_000;

    /** Set by a server on a connection whose caller was admitted without a certificate, to show an access key. */
    public static final AttributeKey<Runnable> ON_IDENTIFIED = AttributeKey.valueOf("onIdentified");

    /** Set by a server on a connection that it has admitted over TLS. */
    public static final AttributeKey<Admission.Ticket> TICKET = AttributeKey.valueOf("ticket");

    private final Channel channel;
    private final Handler handler;
    private final EventThread thread;
    private final StalledOutput output;
    private Caller caller = Caller.PLAIN;
    private Optional<X509Certificate> certificate = Optional.empty();
    private boolean active;

    /** The handler only takes leave of a caller that is not let in. */
    private boolean refused;

    /** The peer has closed its side in the way of TLS or of TCP, or both. */
    private boolean inputEnded;

    /** Of the memory for unfinished messages, once there was one. */
    private Optional<InputBudget.Share> input = Optional.empty();

    public ChannelBridge(Channel channel, Handler handler) {
        this.channel = channel;
        this.handler = handler;
        this.thread = new Sockets.LoopThread(channel.eventLoop());
        this.output = new StalledOutput(thread, this::waitingBytes, OutputBudget.ofProcess(), channel::close);
    }

    /** To be called before the channel becomes active, if TLS tells who is on the other side. */
    public void identify(Caller known) {
        caller = known;
    }

    /** The same in a client, with the node's certificate. */
    void identify(Caller node, X509Certificate presented) {
        identify(node);
        certificate = Optional.of(presented);
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return certificate;
    }

    /** In place of becoming active, in a server: the handler tells the caller why it is not admitted. */
    public void refuse(Caller unknown, String why) {
        refused = true;
        identify(unknown);
        handler.refused(this, why);
    }

    /** Takes this bridge out of its channel, whose bytes are another's from now on; {@link #close} still closes the channel. */
    Channel detach() {
        active = false;
        output.end();
        channel.pipeline().remove(this);
        return channel;
    }

    /** Before it becomes active, in a client. */
    void heard() {
        handler.heard();
    }

    /** In place of becoming active, in a client. */
    void fail(Optional<String> distrust) {
        distrust.ifPresent(handler::untrusted);
        handler.closed();
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public UserCheck user() {
        return Objects.requireNonNullElse(channel.attr(UserCheck.KEY).get(), UserCheck.NONE);
    }

    @Override
    public String proofOr(String name) {
        return UserSecret.proofOfProcess(channel.remoteAddress()).orElse(name);
    }

    @Override
    public void identified() {
        identified(channel);
    }

    /** Runs the channel's {@link #ON_IDENTIFIED}, once. Any thread. */
    public static void identified(Channel channel) {
        Runnable task = channel.attr(ON_IDENTIFIED).getAndSet(null);
        if (task != null) {
            task.run();
        }
    }

    @Override
    public Optional<String> countFor(String client) {
        return countFor(channel, client);
    }

    /** As {@link #countFor(String)}. Any thread. */
    public static Optional<String> countFor(Channel channel, String client) {
        return Optional.ofNullable(channel.attr(TICKET).get()).flatMap(ticket -> ticket.countFor(client));
    }

    @Override
    public EventThread thread() {
        return thread;
    }

    @Override
    public void send(byte[] bytes, int offset, int count) {
        ByteBuf buffer = channel.alloc().directBuffer(count);
        buffer.writeBytes(bytes, offset, count);
        output.sent(count);
        if (count < OutputBudget.LARGE_BYTES) {
            channel.writeAndFlush(buffer, channel.voidPromise());
        } else {
            OutputBudget.ofProcess().holds(count);
            channel.writeAndFlush(buffer)
                    .addListener(sent -> OutputBudget.ofProcess().left(count));
            watchOutput();
        }
    }

    private void watchOutput() {
        if (waitingBytes() > 0) {
            output.watch();
        }
    }

    /** To the byte, unlike {@link #unsentBytes}, which counts a buffer until it has left whole. */
    private long waitingBytes() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        long leaving = unsent != null && unsent.current() instanceof ByteBuf buffer ? buffer.readerIndex() : 0;
        return Math.max(0, unsentBytes() - leaving);
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public boolean congested() {
        return !channel.isWritable();
    }

    @Override
    public long unsentBytes() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        return unsent == null ? 0 : unsent.totalPendingWriteBytes();
    }

    @Override
    public void read(boolean wanted) {
        channel.config().setAutoRead(wanted);
        if (input.isPresent()) {
            input.get().blocked(!wanted);
        }
    }

    @Override
    public void unfinished(int bytes) {
        if (bytes > 0 && input.isEmpty()) {
            input = Optional.of(InputBudget.ofProcess().open(why -> thread.execute(() -> handler.cutOff(why))));
        }
        if (input.isPresent()) {
            input.get().received(bytes);
        }
    }

    @Override
    public void close() {
        ChannelFuture sent = channel.writeAndFlush(channel.alloc().buffer(0));
        // A caller that is not let in may be sending still, and would be cut off before it has read why.
        if (!refused) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
        // A peer that reads nothing any more must not keep the connection for ever.
        EventThread.Timer timer = thread.schedule(CLOSE_MILLIS, channel::close);
        channel.closeFuture().addListener(closed -> timer.cancel());
    }

    @Override
    public String peer() {
        return String.valueOf(channel.remoteAddress());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        active = true;
        handler.opened(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf buffer = (ByteBuf) message;
        try {
            handler.received(new Received() {
                @Override
                public int count() {
                    return buffer.readableBytes();
                }

                @Override
                public void copyTo(byte[] target, int at) {
                    buffer.getBytes(buffer.readerIndex(), target, at, buffer.readableBytes());
                }
            });
        } finally {
            buffer.release();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (active) {
            watchOutput();
            handler.congestion(congested());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent || event == SslCloseCompletionEvent.SUCCESS) {
            if (!channel.config().getOption(ChannelOption.ALLOW_HALF_CLOSURE)) {
                context.close();
            } else if (active && !inputEnded) {
                inputEnded = true;
                handler.inputEnded();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        input.ifPresent(InputBudget.Share::close);
        output.end();
        if (active) {
            active = false;
            handler.closed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
