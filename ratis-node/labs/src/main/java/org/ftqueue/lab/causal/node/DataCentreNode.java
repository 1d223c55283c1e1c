package org.ftqueue.lab.causal.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.log.LogException;
import org.ftqueue.lab.causal.log.LogFile;
import org.ftqueue.lab.causal.log.LogOwner;
import org.ftqueue.lab.causal.log.WriteLog;
import org.ftqueue.lab.causal.record.RunRecord;

/**
 * One causal data centre in this process: replica, log on disk, links and clients. Thread-safe.
 */
public final class DataCentreNode implements AutoCloseable {
    /** The exit code of a data centre that can no longer trust or write its log. */
    public static final int EXIT_HALTED = 74;

    private final CausalLog log;
    private final ServerSockets sockets;
    private final DataCentre dataCentre;
    private final ServerSockets.Listening listening;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final CompletableFuture<Integer> stopped = new CompletableFuture<>();

    /**
     * Starts a data centre that says its lines in the log; returns when it listens, whether or not the others are there.
     *
     * @param directory its own; made if it is not there
     * @param recorded  whether it writes {@code record.jsonl} there
     * @throws DataCentreException with one line for the operator
     */
    public static DataCentreNode start(CausalConfig config, int id, Path directory, boolean recorded) {
        return start(
                config, id, directory, recorded, new CausalLog(id), ConnectionLimits.USUAL, UnaryOperator.identity());
    }

    /** As {@link #start(CausalConfig, int, Path, boolean)}, with the lines handed to {@code lines} instead. */
    public static DataCentreNode start(
            CausalConfig config, int id, Path directory, boolean recorded, Consumer<String> lines) {
        CausalLog log = new CausalLog(id, lines);
        return start(config, id, directory, recorded, log, ConnectionLimits.USUAL, UnaryOperator.identity());
    }

    /** @param disk what stands before the log's file; nothing but for tests */
    static DataCentreNode start(
            CausalConfig config,
            int id,
            Path directory,
            boolean recorded,
            CausalLog log,
            ConnectionLimits limits,
            UnaryOperator<LogFile> disk) {
        try {
            DataCentreConfig self = config.dataCentre(id);
            LogOwner owner =
                    new LogOwner(config.name(), id, config.dataCentres().size());
            WriteLog writes = WriteLog.open(directory, owner, log::say, disk);
            try {
                return new DataCentreNode(config, self, directory, recorded, log, limits, writes);
            } catch (IOException | RuntimeException e) {
                writes.close();
                throw e;
            }
        } catch (IllegalArgumentException | LogException e) {
            throw new DataCentreException(e.getMessage(), e);
        } catch (IOException | IllegalStateException e) {
            throw new DataCentreException("data centre " + id + " cannot start: " + e.getMessage(), e);
        }
    }

    private DataCentreNode(
            CausalConfig config,
            DataCentreConfig self,
            Path directory,
            boolean recorded,
            CausalLog log,
            ConnectionLimits limits,
            WriteLog writes)
            throws IOException {
        this.log = log;
        this.sockets = ServerSockets.forNode(1, "data-centre-" + self.id());
        Clock clock = Clock.system();
        RunRecord record = recorded ? RunRecord.open(directory, clock, log::say) : RunRecord.none();
        try {
            this.dataCentre =
                    new DataCentre(config, self.id(), clock, writes, record, log, sockets, limits, why -> halted());
            this.listening = sockets.listen(self.bind(), self.port(), () -> new IncomingConnection(dataCentre));
        } catch (IOException | RuntimeException e) {
            record.close();
            sockets.close();
            throw e;
        }
        log.started(config.name(), self.address(), writes.writes().size());
        dataCentre.start();
    }

    private void halted() {
        stopped.complete(EXIT_HALTED);
    }

    /** Blocks until the data centre has stopped; returns the exit code of the process. */
    public int awaitStopped() throws InterruptedException {
        try {
            return stopped.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stops; what is on disk stays. Idempotent. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        listening.close();
        CountDownLatch ended = new CountDownLatch(1);
        dataCentre.thread().execute(() -> {
            try {
                dataCentre.end("data centre stops");
            } finally {
                ended.countDown();
            }
        });
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (stopped.complete(0)) {
            log.stopped();
        }
        sockets.close();
    }
}
