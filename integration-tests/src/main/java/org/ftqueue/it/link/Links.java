package org.ftqueue.it.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Stands between the nodes of a cluster, and between them and their clients: every connection goes through here, over a link
 * in each direction that can be cut, slowed down and reset. Whoever connects gets another address for the same name of a
 * node, so it is known who calls whom, and the configuration is the same for all. Loopback only.
 *
 * <p>A connection that is made while its link is cut is accepted and hears nothing, as after a packet filter that began a
 * moment later. Thread-safe.
 */
public final class Links implements AutoCloseable {
    private static final int CONNECT_MILLIS = 1_000;
    private static final int FIRST_NETWORK = 77;
    private static final AttributeKey<Boolean> SILENT = AttributeKey.valueOf("silent");

    /** Uses epoll, because the timers of a NIO selector are rounded up to milliseconds. */
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

    private final Map<Link, Condition> conditions = new ConcurrentHashMap<>();

    /** Of the event loop. */
    private final Set<Stream> streams = new HashSet<>();

    private final Map<Link, List<Integer>> openPorts = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> moves = new ConcurrentHashMap<>();

    private volatile long distanceNanos;

    /** The address under which a place reaches a node; a node reaches itself where it listens. */
    public static String address(Link link) {
        return address(link, 0);
    }

    private static String address(Link link, int moves) {
        return "127." + (FIRST_NETWORK + moves) + "." + link.from() + "." + link.to();
    }

    /** Returns the address under which a place reaches a node after the node's last {@link #move}. */
    public String currentAddress(Link link) {
        return address(link, isBetweenNodes(link) ? moves.getOrDefault(link.to(), 0) : 0);
    }

    private static boolean isBetweenNodes(Link link) {
        return link.from() != Link.CLIENTS && link.to() != Link.CLIENTS && link.from() != link.to();
    }

    /**
     * Gives the node a new address for the other nodes, at most 178 times. Its connections with them go silent for good, and never end.
     * New ones to an old address are accepted, and hear nothing.
     */
    public void move(int node) {
        moves.merge(node, 1, Integer::sum);
        onLoop(() -> streams.stream()
                .filter(stream -> isBetweenNodes(stream.link())
                        && (stream.link().from() == node || stream.link().to() == node))
                .forEach(stream -> stream.ends().forEach(end -> end.attr(SILENT).set(true))));
        Map.copyOf(openPorts).forEach((link, ports) -> {
            if (link.to() == node && isBetweenNodes(link)) {
                open(link, ports);
            }
        });
    }

    /** Where a node listens. */
    public static String home(int node) {
        return address(new Link(node, node));
    }

    /** The name of a node, which means another address to everybody. */
    public static String name(int node) {
        return "n" + node + ".cluster";
    }

    /** Lets connections through from this place to these ports of a node. */
    public void open(Link link, Collection<Integer> ports) {
        String address = currentAddress(link);
        openPorts.put(link, List.copyOf(ports));
        for (int port : ports) {
            ServerBootstrap listener = new ServerBootstrap()
                    .group(loop)
                    .channel(EpollServerSocketChannel.class)
                    .childOption(ChannelOption.AUTO_READ, false)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childHandler(new ChannelInitializer<SocketChannel>() {
                        @Override
                        protected void initChannel(SocketChannel caller) {
                            if (address.equals(currentAddress(link))) {
                                join(link, caller, port);
                            }
                        }
                    });
            listener.bind(address, port).syncUninterruptibly();
        }
    }

    private void join(Link link, Channel caller, int port) {
        ChannelFuture connecting = new Bootstrap()
                .group(caller.eventLoop())
                .channel(EpollSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(new InetSocketAddress(home(link.to()), port));
        Channel called = connecting.channel();
        connecting.addListener(connected -> {
            if (!connected.isSuccess()) {
                reset(caller);
                return;
            }
            Stream there = stream(link, caller, called);
            Stream back = stream(link.reversed(), called, caller);
            caller.pipeline().addLast(there, whenWritable(back));
            called.pipeline().addLast(back, whenWritable(there));
            there.pass();
            back.pass();
        });
    }

    private Stream stream(Link link, Channel from, Channel to) {
        boolean ofClients = link.from() == Link.CLIENTS || link.to() == Link.CLIENTS;
        Stream stream = new Stream(
                link,
                () -> from.hasAttr(SILENT) ? Condition.CUT : condition(link),
                () -> ofClients ? 0 : distanceNanos,
                from,
                to);
        streams.add(stream);
        to.closeFuture().addListener(closed -> {
            streams.remove(stream);
            stream.drop();
        });
        return stream;
    }

    private static ChannelInboundHandlerAdapter whenWritable(Stream towards) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelWritabilityChanged(ChannelHandlerContext context) {
                towards.pass();
            }
        };
    }

    public Condition condition(Link link) {
        return conditions.getOrDefault(link, Condition.GOOD);
    }

    /** Returns the links that are cut or narrow now. A delay alone does not impair a link. */
    public Set<Link> impaired() {
        return conditions.entrySet().stream()
                .filter(link -> link.getValue().cut() || link.getValue().bytesPerSecond() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns when it holds for every connection, open or to come. */
    public void set(Collection<Link> links, Condition condition) {
        links.forEach(link -> conditions.put(link, condition));
        onLoop(() -> List.copyOf(streams).stream()
                .filter(stream -> links.contains(stream.link()))
                .forEach(Stream::pass));
    }

    /** From now on everything between two nodes takes at least this long, also on a good link. */
    public void setDistance(Duration oneWay) {
        distanceNanos = oneWay.toNanos();
    }

    /** Breaks every connection that uses one of these links; both ends hear of it at once. */
    public void reset(Collection<Link> links) {
        onLoop(() -> List.copyOf(streams).stream()
                .filter(stream -> links.contains(stream.link()))
                .forEach(stream -> stream.ends().forEach(Links::reset)));
    }

    private static void reset(Channel channel) {
        // Both directions of a connection have the same ends.
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            channel.close();
        }
    }

    private void onLoop(Runnable action) {
        loop.next().submit(action).syncUninterruptibly();
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
