package org.ftqueue.env;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.env.SocketTable.Ends;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.FaultyLink;
import org.ftqueue.internal.env.FollowedFile;
import org.ftqueue.internal.env.LinkFault;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the connections of chosen programs on this machine, on all ports of this process, as a file says. A process that follows no file
 * pays nothing for it. Thread-safe.
 *
 * <p>While a program is isolated, a new connection is held until its owner is known. The programs' sockets are listed before the
 * kernel's table is read. So a socket that the table shows as open was open during the listing, and is another process's if the
 * listing lacks it.
 */
public final class IsolatedCallers {
    private static final long FILE_LOOK_MILLIS = 50;

    /** Clients wait for answers long before this. A program that sends on regardless must not fill the heap. */
    private static final long MAX_HELD_BYTES = 16 << 20;

    private static volatile @Nullable IsolatedCallers ofProcess;

    private final FollowedFile file;
    private final Function<List<String>, Set<Long>> sockets;
    private final Set<Caller> callers = ConcurrentHashMap.newKeySet();
    private final Semaphore arrivals = new Semaphore(0);
    private volatile List<String> programs;

    /** The other end of one accepted connection. Only the following thread changes it. */
    private static final class Caller {
        private final Ends socket;
        private volatile boolean free;

        /** How many more readings of the table may look for the socket; 0 once its owner is known. */
        private int readings = SocketOwners.READINGS;

        Caller(Ends socket) {
            this.socket = socket;
        }
    }

    /** The first handler of a connection. */
    private final class Gate extends FaultyLink {
        private final Caller caller;
        private long heldBytes;

        Gate(Caller caller) {
            super(() -> isCut(caller) ? LinkFault.CUT : LinkFault.NONE, Clock.system());
            this.caller = caller;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            heldBytes = isCut(caller) && message instanceof ByteBuf bytes ? heldBytes + bytes.readableBytes() : 0;
            super.channelRead(context, message);
            if (heldBytes > MAX_HELD_BYTES) {
                var unused = context.close();
            }
        }

        @Override
        public void channelUnregistered(ChannelHandlerContext context) {
            callers.remove(caller);
            context.fireChannelUnregistered();
        }
    }

    private boolean isCut(Caller caller) {
        return !programs.isEmpty() && !caller.free;
    }

    private IsolatedCallers(FollowedFile file, Function<List<String>, Set<Long>> sockets) throws IOException {
        this.file = file;
        this.sockets = sockets;
        this.programs = file.read();
    }

    /**
     * Does what the file says, and what it will say, until the process ends. Call it before any port is open.
     *
     * @param sockets returns the inodes of the sockets that the programs in the file's lines have open now; may block
     */
    public static void follow(FollowedFile file, Function<List<String>, Set<Long>> sockets) throws IOException {
        IsolatedCallers following = new IsolatedCallers(file, sockets);
        ofProcess = following;
        DaemonThreads.start("isolated-callers", following::run);
    }

    /** Returns the handler for a listening channel, if this process follows a file. */
    static Optional<ChannelHandler> forPort() {
        return Optional.ofNullable(ofProcess).map(following -> new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext port, Object accepted) {
                following.add((Channel) accepted);
                port.fireChannelRead(accepted);
            }
        });
    }

    private void add(Channel connection) {
        if (connection.remoteAddress() instanceof InetSocketAddress remote
                && connection.localAddress() instanceof InetSocketAddress local) {
            Caller caller = new Caller(new Ends(/* local= */ remote, /* remote= */ local));
            connection.pipeline().addFirst(new Gate(caller));
            callers.add(caller);
            if (!programs.isEmpty()) {
                arrivals.release();
            }
        }
    }

    private void run() {
        while (true) {
            try {
                if (file.isPending()) {
                    change(file.begin());
                    file.takeOver();
                }
                judge(programs);
            } catch (IOException later) {
                // A change stays pending, which its writer sees, and a new connection stays held.
            }
            try {
                if (arrivals.tryAcquire(FILE_LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                    arrivals.drainPermits();
                }
            } catch (InterruptedException end) {
                return;
            }
        }
    }

    /** Judges first, so that the open connections of other processes are never held. */
    private void change(List<String> isolated) throws IOException {
        callers.forEach(caller -> caller.readings = SocketOwners.READINGS);
        judge(isolated);
        programs = isolated;
    }

    private void judge(List<String> isolated) throws IOException {
        List<Caller> unknown = isolated.isEmpty()
                ? List.of()
                : callers.stream().filter(caller -> caller.readings > 0).toList();
        if (unknown.isEmpty()) {
            return;
        }
        Set<Long> cut = sockets.apply(isolated);
        Map<Ends, Long> open = new HashMap<>();
        SocketTable.rows().stream().filter(SocketTable.Row::live).forEach(row -> open.put(row.ends(), row.inode()));
        for (Caller caller : unknown) {
            Long inode = open.get(caller.socket);
            caller.readings = inode == null ? caller.readings - 1 : 0;
            // A socket without a row is on another machine, or was closed, perhaps by an isolated program.
            caller.free =
                    inode == null ? !caller.socket.local().getAddress().isLoopbackAddress() : !cut.contains(inode);
        }
    }
}
