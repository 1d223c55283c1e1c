package org.ftqueue.internal.env;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.tls.Tls;

/**
 * Outgoing TCP connections, and UDP for clients: Netty behind a few small interfaces, and its event loops for gRPC.
 * Servers use the subclass {@code ServerSockets} of the node, which also listens. Thread-safe.
 */
public class Sockets implements AutoCloseable {
    public static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 << 10, 1 << 20);

    /**
     * Enough reads of 64 KiB for the longest answer. With Netty's 16, a thread with thousands of connections would hold an unfinished
     * answer of each, before it finished any.
     */
    private static final int READS_IN_A_ROW = 64;

    private final EventLoopGroup loops;
    private final Class<? extends Channel> clientType;
    private final Class<? extends Channel> datagramType;
    private final NameResolver names;
    private final Optional<Tls> tls;

    public Sockets(
            EventLoopGroup loops,
            Class<? extends Channel> clientType,
            Class<? extends Channel> datagramType,
            NameResolver names,
            Optional<Tls> tls) {
        this.loops = loops;
        this.clientType = clientType;
        this.datagramType = datagramType;
        this.names = names;
        this.tls = tls;
    }

    /** Event threads of a client: the mechanism that starts fastest and needs no native library. */
    public static Sockets forClient(int threads, String name) {
        return forClient(threads, name, NameResolver.system());
    }

    @SuppressWarnings("deprecation") // The program chooses the version of Netty, and 4.1 has only this class.
    static Sockets forClient(int threads, String name, NameResolver names) {
        return new Sockets(
                new NioEventLoopGroup(threads, new DefaultThreadFactory(name, true)),
                NioSocketChannel.class,
                NioDatagramChannel.class,
                names,
                Optional.empty());
    }

    /** The same event threads, whose TCP connections, both ways, are secured in this way; without TLS if it is empty. */
    public Sockets with(Optional<Tls> security) {
        return new Sockets(loops, clientType, datagramType, names, security);
    }

    /** How its TCP connections are secured, if they are. */
    public Optional<Tls> tls() {
        return tls;
    }

    /** For a server that brings its own protocol on Netty; it must not shut them down. */
    public EventLoopGroup eventLoops() {
        return loops;
    }

    /** One of the threads, in turn. */
    public EventThread nextThread() {
        return new LoopThread(loops.next());
    }

    /** The one that the caller is on. */
    public EventThread currentThread() {
        for (EventExecutor loop : loops) {
            if (loop.inEventLoop()) {
                return new LoopThread((EventLoop) loop);
            }
        }
        throw new IllegalStateException(Thread.currentThread() + " is none of the event threads");
    }

    /**
     * Connects to the first address behind the name that takes connections; the handler hears {@code opened} or
     * {@code closed} on the given thread.
     *
     * @param timeoutMillis for each address; a name that has to be looked up first takes {@link NameResolver}'s time
     */
    public void connect(EventThread thread, String host, int port, int timeoutMillis, Connection.Handler handler) {
        connect(((LoopThread) thread).loop(), host, port, timeoutMillis, handler, tls);
    }

    private void connect(
            EventLoop loop,
            String host,
            int port,
            int timeoutMillis,
            Connection.Handler handler,
            Optional<Tls> security) {
        Runnable withoutTls = () -> connect(loop, host, port, timeoutMillis, handler, Optional.empty());
        Runnable again = () -> connect(loop, host, port, timeoutMillis, handler, security);
        Bootstrap connecting = new Bootstrap()
                .group(loop)
                .channel(clientType)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .handler(new Initializer(channel -> {
                    channel.config()
                            .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                            .maxMessagesPerRead(READS_IN_A_ROW);
                    LinkFaults.ofProcess()
                            .of(host, port)
                            .ifPresent(link -> channel.pipeline().addLast(new FaultyLink(link, Clock.system())));
                    ChannelBridge bridge = new ChannelBridge(channel, handler);
                    if (security.isPresent()) {
                        new SecuredLink(security.get(), bridge, withoutTls, again).addTo(channel);
                    } else {
                        channel.pipeline().addLast(bridge);
                    }
                }));
        names.addresses(host).whenComplete((found, unknown) -> {
            Iterator<InetAddress> addresses = unknown == null ? found.iterator() : Collections.emptyIterator();
            connectToNext(connecting, host, addresses, port, () -> loop.execute(handler::closed));
        });
    }

    /**
     * Starts a new connection inside one whose peer relays all further bytes, with a TLS handshake of its own if these sockets are
     * secured. The handler hears {@code opened} or {@code closed}; that of the outer connection hears nothing more. Call it on the
     * connection's thread.
     */
    public void connectInside(Connection outer, Connection.Handler handler) {
        Channel channel = ((ChannelBridge) outer).detach();
        ChannelBridge bridge = new ChannelBridge(channel, handler);
        if (tls.isPresent()) {
            new SecuredLink(tls.get(), bridge, handler::closed, handler::closed).addTo(channel);
        } else {
            channel.pipeline().addLast(bridge);
            bridge.channelActive(channel.pipeline().context(bridge));
        }
    }

    private void connectToNext(
            Bootstrap connecting, String host, Iterator<InetAddress> addresses, int port, Runnable failed) {
        if (!addresses.hasNext()) {
            failed.run();
            return;
        }
        InetAddress address = addresses.next();
        connecting.connect(address, port).addListener(connected -> {
            if (!connected.isSuccess()) {
                names.failed(host, address);
                connectToNext(connecting, host, addresses, port, failed);
            }
        });
    }

    /** Opens a UDP socket on a free port; the handler hears {@code opened} or {@code failed} on the given thread. */
    public void openDatagrams(EventThread thread, DatagramEndpoint.Handler handler) {
        DatagramBridge.open(((LoopThread) thread).loop(), datagramType, handler);
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    record LoopThread(EventLoop loop) implements EventThread {
        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public boolean isCurrent() {
            return loop.inEventLoop();
        }

        @Override
        public Timer schedule(long delayMillis, Runnable task) {
            Future<?> timer = loop.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
            return () -> timer.cancel(false);
        }
    }

    public static final class Initializer extends ChannelInitializer<Channel> {
        private final Consumer<Channel> handlers;

        public Initializer(Consumer<Channel> handlers) {
            this.handlers = handlers;
        }

        @Override
        protected void initChannel(Channel channel) {
            handlers.accept(channel);
        }
    }
}
