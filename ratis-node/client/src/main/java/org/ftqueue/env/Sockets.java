package org.ftqueue.env;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.tls.Tls;

/**
 * The only access to TCP, and to UDP for clients: Netty behind a few small interfaces, and its event loops for gRPC.
 * Thread-safe.
 */
public final class Sockets implements AutoCloseable {
    /** A peer that vanished without a word is found out after a minute on Linux; elsewhere the system decides. */
    private static final int KEEP_ALIVE_IDLE_SECONDS = 30;

    private static final int KEEP_ALIVE_INTERVAL_SECONDS = 10;
    private static final int KEEP_ALIVE_PROBES = 3;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 << 10, 1 << 20);

    /**
     * Callers that wait to be accepted; the system allows at most as many as it is set to ({@code net.core.somaxconn}). What comes
     * when it is full is dropped, and tries again after 1, 3 and 7 s: that hits all clients of a cluster when they come back together.
     */
    public static final int BACKLOG = 65_535;

    /** Before the connections of the same thread have their turn again. */
    private static final int ACCEPTED_AT_ONCE = 256;

    private final EventLoopGroup loops;
    private final Class<? extends ServerChannel> serverType;
    private final Class<? extends Channel> clientType;
    private final Class<? extends Channel> datagramType;
    private final NameResolver names;
    private final Optional<Tls> tls;
    private final Handshakes handshakes = new Handshakes();

    private Sockets(
            EventLoopGroup loops,
            Class<? extends ServerChannel> serverType,
            Class<? extends Channel> clientType,
            Class<? extends Channel> datagramType,
            NameResolver names,
            Optional<Tls> tls) {
        this.loops = loops;
        this.serverType = serverType;
        this.clientType = clientType;
        this.datagramType = datagramType;
        this.names = names;
        this.tls = tls;
    }

    /** Event threads of a node: the fastest mechanism of the platform. */
    public static Sockets forNode(int threads, String name) {
        return Epoll.isAvailable()
                ? new Sockets(
                        loops(threads, name, EpollIoHandler.newFactory()),
                        EpollServerSocketChannel.class,
                        EpollSocketChannel.class,
                        EpollDatagramChannel.class,
                        NameResolver.system(),
                        Optional.empty())
                : forClient(threads, name);
    }

    /** Event threads of a client: the mechanism that starts fastest and needs no native library. */
    public static Sockets forClient(int threads, String name) {
        return forClient(threads, name, NameResolver.system());
    }

    static Sockets forClient(int threads, String name, NameResolver names) {
        return new Sockets(
                loops(threads, name, NioIoHandler.newFactory()),
                NioServerSocketChannel.class,
                NioSocketChannel.class,
                NioDatagramChannel.class,
                names,
                Optional.empty());
    }

    /** The same event threads, whose TCP connections, both ways, are secured in this way; without TLS if it is empty. */
    public Sockets with(Optional<Tls> security) {
        return new Sockets(loops, serverType, clientType, datagramType, names, security);
    }

    /** How its TCP connections are secured, if they are. */
    public Optional<Tls> tls() {
        return tls;
    }

    Handshakes handshakes() {
        return handshakes;
    }

    private static EventLoopGroup loops(int threads, String name, IoHandlerFactory mechanism) {
        return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), mechanism);
    }

    /** An open port. */
    public interface Listening extends AutoCloseable {
        /** Which one it is, also where 0 asked for any that is free. */
        int port();

        /** Accepts nobody any more; connections stay. */
        @Override
        void close();
    }

    /** For a server that brings its own protocol on Netty; it must not shut them down. */
    public EventLoopGroup eventLoops() {
        return loops;
    }

    /** The kind of channel that listens on these event loops. */
    public Class<? extends ServerChannel> serverType() {
        return serverType;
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
     * Accepts connections until the result is closed.
     *
     * @throws IOException if the address cannot be bound, with a message that names it
     */
    public Listening listen(String host, int port, Supplier<Connection.Handler> handlers) throws IOException {
        return listen(host, port, handlers, false, true);
    }

    /**
     * As {@link #listen}, for peers that may end what they send and still read, as {@code printf … | nc} does. Such a
     * connection stays open until it is closed here.
     */
    public Listening listenHalfOpen(String host, int port, Supplier<Connection.Handler> handlers) throws IOException {
        return listen(host, port, handlers, true, true);
    }

    /** As {@link #listenHalfOpen}, for callers that need no certificate of their own, also where there is TLS. */
    public Listening listenToEveryone(String host, int port, Supplier<Connection.Handler> handlers) throws IOException {
        return listen(host, port, handlers, true, false);
    }

    private Listening listen(
            String host, int port, Supplier<Connection.Handler> handlers, boolean halfOpen, boolean certified)
            throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channel(serverType)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTED_AT_ONCE))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, halfOpen)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new Initializer(channel -> accept(channel, handlers.get(), certified)));
        if (serverType == EpollServerSocketChannel.class) {
            bootstrap
                    .childOption(EpollChannelOption.TCP_KEEPIDLE, KEEP_ALIVE_IDLE_SECONDS)
                    .childOption(EpollChannelOption.TCP_KEEPINTVL, KEEP_ALIVE_INTERVAL_SECONDS)
                    .childOption(EpollChannelOption.TCP_KEEPCNT, KEEP_ALIVE_PROBES);
        }
        try {
            Channel channel = bootstrap.bind(host, port).sync().channel();
            return new ListeningChannel(channel);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + host + ":" + port, e);
        } catch (Exception e) {
            throw cannotListen(host, port, e);
        }
    }

    /**
     * Looks whether an address can be bound, for servers that do not say so in a civil way.
     *
     * @throws IOException if it cannot be bound, with a message that names it
     */
    public static void requireFree(String host, int port) throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new IOException(
                    "cannot listen on " + host + ":" + port + ": no address is known for that name now",
                    new UnknownHostException(host));
        }
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        } catch (IOException e) {
            throw cannotListen(host, port, e);
        }
    }

    /** Why an address cannot be bound, for a person. */
    public static IOException cannotListen(String host, int port, Throwable e) {
        // Epoll puts the call and its number first: "bind(..) failed with error(-98): Address already in use".
        String why = String.valueOf(e.getMessage()).replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
        return new IOException("cannot listen on " + host + ":" + port + ": " + why, e);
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
        Bootstrap connecting = new Bootstrap()
                .group(loop)
                .channel(clientType)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .handler(new Initializer(channel -> {
                    LinkFaults.ofProcess()
                            .of(host, port)
                            .ifPresent(link -> channel.pipeline().addLast(new FaultyLink(link, Clock.system())));
                    ChannelBridge bridge = new ChannelBridge(channel, handler);
                    if (security.isPresent()) {
                        new SecuredLink(security.get(), bridge, withoutTls).addTo(channel);
                    } else {
                        channel.pipeline().addLast(bridge);
                    }
                }));
        names.addresses(host).whenComplete((found, unknown) -> {
            Iterator<InetAddress> addresses = unknown == null ? found.iterator() : Collections.emptyIterator();
            connectToNext(connecting, host, addresses, port, () -> loop.execute(handler::closed));
        });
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

    private record ListeningChannel(Channel channel) implements Listening {
        @Override
        public int port() {
            return ((InetSocketAddress) channel.localAddress()).getPort();
        }

        @Override
        public void close() {
            try {
                channel.close().syncUninterruptibly();
            } catch (RejectedExecutionException ended) {
                // So has its event thread, which closed it before.
            }
        }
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

    private void accept(Channel channel, Connection.Handler handler, boolean certified) {
        ChannelBridge bridge = new ChannelBridge(channel, handler);
        if (tls.isPresent()) {
            channel.pipeline().addLast(bridge.securedBy(this, certified));
        }
        channel.pipeline().addLast(bridge);
    }

    private static final class Initializer extends ChannelInitializer<Channel> {
        private final Consumer<Channel> handlers;

        Initializer(Consumer<Channel> handlers) {
            this.handlers = handlers;
        }

        @Override
        protected void initChannel(Channel channel) {
            handlers.accept(channel);
        }
    }
}
