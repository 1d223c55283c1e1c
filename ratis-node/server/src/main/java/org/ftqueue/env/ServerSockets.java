package org.ftqueue.env;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.internal.env.ChannelBridge;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.tls.Tls;

/** Sockets that also listen on TCP ports. Thread-safe. */
public final class ServerSockets extends Sockets {
    /** A peer that vanished without a word is found out after a minute on Linux; elsewhere the system decides. */
    private static final int KEEP_ALIVE_IDLE_SECONDS = 30;

    private static final int KEEP_ALIVE_INTERVAL_SECONDS = 10;
    private static final int KEEP_ALIVE_PROBES = 3;

    /**
     * Callers that wait to be accepted; the system allows at most as many as it is set to ({@code net.core.somaxconn}). What comes
     * when it is full is dropped, and tries again after 1, 3 and 7 s: that hits all clients of a cluster when they come back together.
     */
    public static final int BACKLOG = 65_535;

    /** Before the connections of the same thread have their turn again. */
    private static final int ACCEPTED_AT_ONCE = 256;

    /** Bounds the wait for a closed port to be free, in case its event thread ends meanwhile. */
    private static final int RELEASE_SECONDS = 5;

    private final boolean epoll;
    private final LocalUsers users;
    private final ChannelGroup accepted = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
    private final Handshakes handshakes = new Handshakes();

    private ServerSockets(EventLoopGroup loops, boolean epoll, Optional<Tls> tls, LocalUsers users) {
        super(
                loops,
                epoll ? EpollSocketChannel.class : NioSocketChannel.class,
                epoll ? EpollDatagramChannel.class : NioDatagramChannel.class,
                NameResolver.system(),
                tls);
        this.epoll = epoll;
        this.users = users;
    }

    /** Starts event threads with the fastest mechanism of the platform: epoll where it is available. */
    public static ServerSockets forNode(int threads, String name) {
        return Epoll.isAvailable()
                ? new ServerSockets(
                        loops(threads, name, EpollIoHandler.newFactory()), true, Optional.empty(), LocalUsers.EVERYBODY)
                : portable(threads, name);
    }

    /** Starts event threads with the mechanism that starts fastest and needs no native library. */
    public static ServerSockets portable(int threads, String name) {
        return new ServerSockets(
                loops(threads, name, NioIoHandler.newFactory()), false, Optional.empty(), LocalUsers.EVERYBODY);
    }

    private static EventLoopGroup loops(int threads, String name, IoHandlerFactory mechanism) {
        return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), mechanism);
    }

    @Override
    public ServerSockets with(Optional<Tls> security) {
        return new ServerSockets(eventLoops(), epoll, security, users);
    }

    /** Returns the same event threads, whose ports serve only these users without a certificate. */
    public ServerSockets serving(LocalUsers served) {
        return new ServerSockets(eventLoops(), epoll, tls(), served);
    }

    /** Returns the users that its ports serve without a certificate. */
    public LocalUsers users() {
        return users;
    }

    /** Also closes the accepted connections itself: an event thread that is shut down while it runs a task would leave them open. */
    @Override
    public void close() {
        var unused = accepted.close();
        super.close();
    }

    Handshakes handshakes() {
        return handshakes;
    }

    /** An open port. */
    public interface Listening extends AutoCloseable {
        /** Which one it is, also where 0 asked for any that is free. */
        int port();

        /** Accepts nobody any more, and frees the port; connections stay. */
        @Override
        void close();
    }

    /** Creates a channel that can listen on these event loops. Bind it at once. Its connections have a {@link UserCheck#KEY} if users are checked. */
    public ServerChannel newPort() {
        ServerChannel port = epoll ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        IsolatedCallers.forPort().ifPresent(port.pipeline()::addFirst);
        if (users.checks()) {
            port.pipeline().addFirst(new UserGate(users.opening()));
        }
        return port;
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
                .group(eventLoops())
                .channelFactory((ChannelFactory<ServerChannel>) this::newPort)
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
        if (epoll) {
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
            throw new AddressMissingException(host, port, "no address is known for that name now");
        }
        try {
            probe(new InetSocketAddress(address.getAddress(), 0));
        } catch (BindException onAnyPort) {
            throw new AddressMissingException(
                    host,
                    port,
                    "this machine does not have that address now; wait for the network, or correct host or bind in the configuration");
        }
        try {
            probe(address);
        } catch (IOException e) {
            throw cannotListen(host, port, e);
        }
    }

    private static void probe(InetSocketAddress address) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        }
    }

    /** Why an address cannot be bound, for a person. */
    public static IOException cannotListen(String host, int port, Throwable e) {
        // Epoll puts the call and its number first: "bind(..) failed with error(-98): Address already in use".
        String why = String.valueOf(e.getMessage()).replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
        return new IOException("cannot listen on " + host + ":" + port + ": " + why, e);
    }

    private void accept(Channel channel, Connection.Handler handler, boolean certified) {
        accepted.add(channel);
        ChannelBridge bridge = new ChannelBridge(channel, handler);
        if (tls().isPresent()) {
            channel.pipeline().addLast(securing(bridge, handler, certified));
        }
        channel.pipeline().addLast(bridge);
    }

    /** Returns the handler that precedes the bridge on a port with TLS. */
    private SecuredPort securing(ChannelBridge bridge, Connection.Handler handler, boolean certified) {
        return new SecuredPort(this, certified) {
            @Override
            protected boolean takesKeys() {
                return handler.takesKeys();
            }

            @Override
            protected void admitted(ChannelHandlerContext context, Caller known) {
                bridge.identify(known);
                context.fireChannelActive();
                context.pipeline().remove(this);
            }

            @Override
            protected void refused(ChannelHandlerContext context, String why) {
                bridge.refuse(context.pipeline().get(SslHandler.class) == null ? Caller.PLAIN : Caller.ANONYMOUS, why);
            }
        };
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
                EventLoop loop = channel.eventLoop();
                if (!loop.inEventLoop()) {
                    // NIO keeps the port until the selector runs again. A task that the
                    // event thread itself schedules runs only after that.
                    Promise<Boolean> free = loop.newPromise();
                    loop.execute(() -> {
                        var unused = loop.schedule(() -> free.trySuccess(true), 0, TimeUnit.SECONDS);
                    });
                    free.awaitUninterruptibly(RELEASE_SECONDS, TimeUnit.SECONDS);
                }
            } catch (RejectedExecutionException ended) {
                // So has its event thread, which closed it before.
            }
        }
    }
}
