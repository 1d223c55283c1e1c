package org.ftqueue.lab.sequencer.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * The only access to UDP: one bound address, one thread that receives, sends and keeps time, and the faults that tests ask
 * for. Buffers are reused; a datagram that the system has no room for is lost, as any datagram may be.
 */
public final class Datagrams implements Executor, AutoCloseable {
    /** No datagram is longer. */
    public static final int MAX_BYTES = 65_507;

    /** What the system is asked for, each way. */
    public static final int BUFFER_BYTES = 4 << 20;

    private static final int BATCH = 256;
    private static final long MILLI = 1_000_000;
    private static final long LONGEST_WAIT_NANOS = 1_000 * MILLI;
    private static final long SHORT_NANOS = 100_000;

    private final Selector selector;
    private final DatagramChannel channel;
    private final Optional<DatagramChannel> groupChannel;
    private final Clock clock;
    private final FaultyPath incoming;
    private final FaultyPath outgoing;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final ByteBuffer inBuffer = ByteBuffer.allocateDirect(MAX_BYTES + 1);
    private final ByteBuffer outBuffer = ByteBuffer.allocateDirect(MAX_BYTES);
    private final byte[] inBytes = new byte[MAX_BYTES + 1];
    private final Consumer<SelectionKey> drain = this::drain;
    private final Thread thread;

    /** Loop thread only, as is everything that the handler is told. */
    private long nowNanos;

    private boolean moreToReceive;
    private Handler handler;
    private volatile boolean closed;

    /** Whom the datagrams are for. All calls come on the one thread of the socket. */
    public interface Handler {
        /** A datagram arrived; the bytes are valid during the call. */
        void received(byte[] bytes, int count, InetSocketAddress from, long nowNanos);

        /** What had arrived was handed over, or {@link #wakeAtNanos} has come. */
        void settled(long nowNanos);

        /** When {@link #settled} is to be called at the latest, on the socket's clock. */
        long wakeAtNanos();

        /** Something in here threw, or the socket broke; the socket is closed. */
        void failed(Throwable cause);
    }

    /**
     * Binds the address. Nothing is received before {@link #start}.
     *
     * @throws IOException if the address cannot be bound or the group not be joined, with a message that names it
     */
    public static Datagrams open(
            InetSocketAddress bind, Optional<MulticastGroup> group, DatagramFaults faults, Clock clock, String name)
            throws IOException {
        DatagramChannel channel = bound(bind, false);
        try {
            return new Datagrams(
                    channel, group.isEmpty() ? null : joined(channel, bind, group.get()), faults, clock, name);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private Datagrams(DatagramChannel channel, DatagramChannel group, DatagramFaults faults, Clock clock, String name)
            throws IOException {
        this.channel = channel;
        this.groupChannel = Optional.ofNullable(group);
        this.clock = clock;
        this.incoming = new FaultyPath(
                faults,
                DatagramFaults.Direction.IN,
                (bytes, count, from) -> handler.received(bytes, count, from, nowNanos));
        this.outgoing = new FaultyPath(faults, DatagramFaults.Direction.OUT, this::write);
        this.selector = Selector.open();
        channel.register(selector, SelectionKey.OP_READ);
        if (group != null) {
            group.register(selector, SelectionKey.OP_READ);
        }
        this.thread = DaemonThreads.unstarted(name, this::run);
    }

    /** Replaces the faults. Any thread; the future completes when they are in force, and never after {@link #close}. */
    public CompletableFuture<Void> change(DatagramFaults faults) {
        return CompletableFuture.runAsync(
                () -> {
                    incoming.change(faults);
                    outgoing.change(faults);
                },
                this);
    }

    /** Returns how many datagrams the configured loss has discarded, in both directions. Only on the socket's thread. */
    public long lost() {
        return incoming.lost() + outgoing.lost();
    }

    private static DatagramChannel bound(InetSocketAddress address, boolean shared) throws IOException {
        if (address.isUnresolved()) {
            throw new IOException("no address is known for the host " + address.getHostString());
        }
        DatagramChannel channel = DatagramChannel.open(
                address.getAddress() instanceof Inet4Address
                        ? StandardProtocolFamily.INET
                        : StandardProtocolFamily.INET6);
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, shared);
            channel.bind(address);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw new IOException("cannot listen on UDP " + text(address) + ": " + e.getMessage(), e);
        }
    }

    /** A second socket, because a socket on a member's own address does not hear what is sent to the group. */
    private static DatagramChannel joined(DatagramChannel sender, InetSocketAddress bind, MulticastGroup group)
            throws IOException {
        InetAddress address = group.address().getAddress();
        NetworkInterface card = group.interfaceName().isPresent()
                ? NetworkInterface.getByName(group.interfaceName().get())
                : NetworkInterface.getByInetAddress(bind.getAddress());
        if (card == null) {
            throw new IOException("multicast needs a network interface, and there is none "
                    + group.interfaceName().map(name -> "called " + name).orElse("with " + bind.getHostString()));
        }
        // Not to the group's address, which Windows does not allow.
        InetAddress any = InetAddress.getByAddress(new byte[address.getAddress().length]);
        DatagramChannel channel =
                bound(new InetSocketAddress(any, group.address().getPort()), true);
        try {
            channel.join(address, card);
            sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, card);
            sender.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, true);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw new IOException(
                    "cannot join multicast " + text(group.address()) + " on " + card.getName() + ": " + e.getMessage(),
                    e);
        }
    }

    private static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    public InetSocketAddress localAddress() {
        try {
            return (InetSocketAddress) channel.getLocalAddress();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the system granted; it may be less than the 4 MiB that were asked for. */
    public int receiveBufferBytes() {
        try {
            return channel.getOption(StandardSocketOptions.SO_RCVBUF);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the thread. To be called once. */
    public void start(Handler handler) {
        this.handler = handler;
        thread.start();
    }

    /** Runs the task on the thread of the socket, between datagrams. Any thread; does not block. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (Thread.currentThread() != thread) {
            selector.wakeup();
        }
    }

    /** Sends the first {@code count} bytes. Thread of the socket only; does not block and does not keep the array. */
    public void send(byte[] bytes, int count, InetSocketAddress to) {
        outgoing.pass(bytes, count, to, nowNanos);
    }

    private void write(byte[] bytes, int count, InetSocketAddress to) {
        outBuffer.clear().put(bytes, 0, count).flip();
        try {
            channel.send(outBuffer, to);
        } catch (IOException lost) {
            // No route, or the buffer is full: to the protocol it is a datagram that got lost.
        }
    }

    // ---- the loop

    private void run() {
        try {
            while (!closed) {
                await();
                runTasks();
                if (closed) {
                    return;
                }
                nowNanos = clock.monotonicNanos();
                incoming.release(nowNanos);
                outgoing.release(nowNanos);
                handler.settled(nowNanos);
            }
        } catch (ClosedSelectorException e) {
            // Closed by another thread.
        } catch (Throwable e) {
            release();
            handler.failed(e);
        } finally {
            release();
        }
    }

    private void await() throws IOException {
        long waitNanos = waitNanos();
        moreToReceive = false;
        if (waitNanos >= 2 * MILLI) {
            selector.select(drain, (waitNanos + MILLI - 1) / MILLI);
        } else if (waitNanos >= MILLI) {
            selector.select(drain, 1);
        } else if (selector.selectNow(drain) == 0 && waitNanos > 0) {
            // The selector counts in milliseconds, which is long for whoever waits for a repair.
            LockSupport.parkNanos(Math.min(waitNanos, SHORT_NANOS));
            selector.selectNow(drain);
        }
    }

    private long waitNanos() {
        if (moreToReceive || !tasks.isEmpty()) {
            return 0;
        }
        long wakeNanos = earlier(handler.wakeAtNanos(), earlier(incoming.nextNanos(), outgoing.nextNanos()));
        return wakeNanos == Long.MAX_VALUE
                ? LONGEST_WAIT_NANOS
                : Math.min(LONGEST_WAIT_NANOS, wakeNanos - clock.monotonicNanos());
    }

    private static long earlier(long one, long other) {
        return one == Long.MAX_VALUE || other != Long.MAX_VALUE && other - one < 0 ? other : one;
    }

    private void drain(SelectionKey key) {
        DatagramChannel readable = (DatagramChannel) key.channel();
        nowNanos = clock.monotonicNanos();
        try {
            for (int i = 0; i < BATCH && !closed; i++) {
                inBuffer.clear();
                SocketAddress from = readable.receive(inBuffer);
                if (from == null) {
                    return;
                }
                inBuffer.flip();
                int count = inBuffer.remaining();
                inBuffer.get(inBytes, 0, count);
                incoming.pass(inBytes, count, (InetSocketAddress) from, nowNanos);
            }
            moreToReceive = !closed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void runTasks() {
        // As many as there are: a task that adds another must not keep datagrams waiting.
        for (int i = tasks.size(); i > 0; i--) {
            tasks.remove().run();
        }
    }

    /** Stops the thread and waits for it, unless it is the caller. Idempotent. */
    @Override
    public void close() {
        closed = true;
        if (!thread.isAlive()) {
            release();
        } else if (Thread.currentThread() != thread) {
            selector.wakeup();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void release() {
        closed = true;
        try {
            selector.close();
            channel.close();
            if (groupChannel.isPresent()) {
                groupChannel.get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
