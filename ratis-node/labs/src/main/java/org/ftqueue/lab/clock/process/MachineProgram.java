package org.ftqueue.lab.clock.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.lab.clock.Message;
import org.ftqueue.lab.clock.log.LogWriter;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.plan.RunPlan;

/**
 * A process that is one machine. It talks with {@link RealRun}, which started it, in lines: it says on which port it
 * listens, is told the ports of all, says that it is connected, is told when the run begins, and says that it ended. If its
 * input ends before, so does the machine: whoever started it is gone, or wants it to.
 */
public final class MachineProgram implements AutoCloseable {
    /** Marks what is meant for {@link RealRun}; other lines are last words. */
    static final String PREFIX = "@ ";

    static final String LISTENING = "listening ";
    static final String PORTS = "ports ";
    static final String CONNECTED = "connected";
    static final String BEGIN = "begin ";
    static final String ENDED = "ended";

    /** Far more than there is between saying when to begin and hearing it. */
    private static final long MOST_LEAD_NANOS = 60_000_000_000L;

    private final RunDirectory directory;
    private final int self;
    private final BufferedReader in;
    private final PrintStream out;
    private final Clock clock;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile RealMachine running;
    private volatile boolean stopped;

    /**
     * @param directory of a run that has begun, where its log goes
     * @param clock     one that all processes of this computer share, as the monotonic clock of Linux, macOS and Windows is
     */
    public MachineProgram(RunDirectory directory, int self, InputStream in, PrintStream out, Clock clock) {
        this.directory = directory;
        this.self = self;
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        this.out = out;
        this.clock = clock;
    }

    /**
     * Takes part in the run, and returns when it is over.
     *
     * @param port 0 for any that is free
     * @throws IOException              if the log cannot be written or the port is taken, with a message that names it
     * @throws IllegalArgumentException if the directory has no such machine
     */
    public void run(int port) throws IOException, InterruptedException {
        RunPlan plan = directory.plan();
        int machines = plan.settings().machines();
        Queue<Message> arrived = new ConcurrentLinkedQueue<>();
        try (Links links = Links.listen(self, machines, port, arrived::add)) {
            say(LISTENING + links.port());
            String ports = heard(PORTS);
            if (ports == null) {
                return;
            }
            await(links.connect(numbers(ports)));
            String begin;
            try (LogWriter log = new LogWriter(directory.log(self))) {
                say(CONNECTED);
                begin = heard(BEGIN);
                if (begin != null) {
                    running = new RealMachine(
                            plan, self, log, send -> links.send(send.to(), send.message()), arrived, clock);
                    runUntilTheEnd(begin.split(" "));
                }
            }
            if (begin == null) {
                Files.deleteIfExists(directory.log(self));
                return;
            }
        } finally {
            closed.complete(null);
        }
        say(ENDED);
    }

    /** @param times when it begins, by the monotonic clock and as a time of day */
    private void runUntilTheEnd(String... times) throws IOException {
        DaemonThreads.start("input", this::listenForTheEnd);
        if (!stopped) {
            running.run(beginNanos(times[0]), Instant.parse(times[1]));
        }
    }

    private long beginNanos(String text) throws IOException {
        long beginNanos = Long.parseLong(text);
        if (Math.abs(beginNanos - clock.monotonicNanos()) > MOST_LEAD_NANOS) {
            throw new IOException("the processes of this computer do not share a monotonic clock, so no run can begin"
                    + " at the same time in all of them; --virtual needs none");
        }
        return beginNanos;
    }

    private static List<Integer> numbers(String ports) {
        return Arrays.stream(ports.split(",")).map(Integer::valueOf).toList();
    }

    private static void await(CompletableFuture<Void> connected) throws IOException, InterruptedException {
        try {
            connected.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    /** The rest of the next line; null if there is none. */
    private String heard(String beginning) throws IOException {
        String line = in.readLine();
        if (line != null && !line.startsWith(beginning)) {
            throw new IOException("'" + beginning.strip() + "' was expected, not '" + line + "'");
        }
        return line == null ? null : line.substring(beginning.length());
    }

    private void listenForTheEnd() {
        try {
            while (in.readLine() != null) {
                // Nothing more is said to a machine that runs.
            }
        } catch (IOException gone) {
            // The same as the end.
        }
        stop();
    }

    private boolean stop() {
        stopped = true;
        RealMachine machine = running;
        if (machine != null) {
            machine.stop();
        }
        return machine != null;
    }

    private void say(String line) {
        out.print(PREFIX + line + "\n");
        out.flush();
    }

    /** Ends the run early if it began, and returns when the log is closed. For a signal: callable from any thread. */
    @Override
    public void close() {
        if (stop()) {
            closed.join();
        }
    }
}
