package org.ftqueue.internal.worker;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.connection.FramedLink;
import org.ftqueue.internal.env.EventThread;

/**
 * Runs Python's worker, engine and sessions in a {@link PythonProcess}. The two sides take turns: this one sends an event with the time,
 * and reads what follows from it until Python is idle. {@code tests/simulation/lockstep.py} describes the lines.
 */
final class PythonWorkers implements SimulatedWorkers {
    private final PythonProcess python;
    private final UnreliableCluster cluster;
    private final WorkerHistory history;
    private final Map<String, FramedLink> links = new HashMap<>();
    private final DirectSession direct;
    private EventThread.Timer wakeUp = () -> {};

    PythonWorkers(PythonProcess python, UnreliableCluster cluster, WorkerHistory history, long seed) {
        this.python = python;
        this.cluster = cluster;
        this.history = history;
        this.direct = new DirectSession(cluster);
        python.write(Long.toString(seed));
        readUntilIdle();
    }

    @Override
    public void start(int worker, int process, Settings settings) {
        send("start %s %s %s %s %s %s %s %s %s %s"
                .formatted(
                        worker,
                        process,
                        String.join(",", settings.queues()),
                        settings.slots(),
                        settings.leaseMillis(),
                        TIMEOUT_MILLIS,
                        settings.backoffMillis(),
                        settings.graceMillis(),
                        settings.sameGroup(),
                        settings.untilEmpty()));
    }

    @Override
    public void stop(int worker) {
        send("stop " + worker);
    }

    @Override
    public void kill(int worker) {
        send("kill " + worker);
    }

    /** Python logs a failure or a return before the cluster has answered. */
    @Override
    public Set<String> corrections() {
        return Set.of("unsettled", "lost", "cancelled", "dead");
    }

    @Override
    public void close() {
        python.write(cluster.nowNanos() + " finish");
    }

    private void send(String event) {
        cluster.execute(() -> {
            python.write(cluster.nowNanos() + " " + event);
            readUntilIdle();
        });
    }

    private void readUntilIdle() {
        String[] words = python.read().split("\t", -1);
        while (!words[0].equals("idle")) {
            follow(words);
            words = python.read().split("\t", -1);
        }
        wakeUp.cancel();
        if (!words[1].isEmpty()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(Long.parseLong(words[1])) + 1;
            wakeUp = cluster.schedule(millis, () -> send("tick"));
        }
    }

    private void follow(String[] words) {
        HexFormat hex = HexFormat.of();
        String subject = words[1];
        switch (words[0]) {
            case "connect" ->
                links.put(
                        subject,
                        new FramedLink(
                                cluster,
                                bytes -> send("data " + subject + " " + hex.formatHex(bytes)),
                                () -> send("drop " + subject)));
            case "write" -> links.get(subject).receive(hex.parseHex(words[2]));
            case "close" -> links.get(subject).close();
            case "ask" -> python.write(hex.formatHex(direct.execute(hex.parseHex(subject))));
            case "began" -> history.began(Integer.parseInt(subject), words[2], words[3], words[4]);
            case "heard" -> history.heard(Integer.parseInt(subject), words[2], words[3]);
            case "committed" -> history.committed(subject, words[2]);
            case "logged" -> history.logged(subject);
            case "ended" ->
                history.workerEnded(
                        Integer.parseInt(subject), Optional.of(words[2]).filter(why -> !why.isEmpty()));
            default -> history.violated("Python says: " + String.join(" ", words));
        }
    }
}
