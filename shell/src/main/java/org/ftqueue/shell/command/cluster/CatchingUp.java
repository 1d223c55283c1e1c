package org.ftqueue.shell.command.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Member;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.client.ClusterProbe;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Progress;

/** Shows a person how much of the log a new node has, from a thread of its own, while somebody waits for it. */
final class CatchingUp implements AutoCloseable {
    private static final long BETWEEN_LOOKS_MILLIS = 200;

    private final Thread thread;

    private CatchingUp(Thread thread) {
        this.thread = thread;
    }

    /** Shows nothing where nobody looks, or if nobody joins. */
    static CatchingUp watch(Optional<Member> joining, Invocation shell) {
        Thread thread = DaemonThreads.unstarted("catching-up", () -> joining.ifPresent(member -> show(member, shell)));
        if (shell.environment().terminal().error()) {
            thread.start();
        }
        return new CatchingUp(thread);
    }

    private static void show(Member member, Invocation shell) {
        ClusterView view = shell.view();
        long goal = view.leader().map(NodeStatus::committedIndex).orElse(0L);
        ClusterProbe probe = new ClusterProbe(shell.cluster().nodes(), Invocation.NODE_PATIENCE);
        try (Progress progress = Progress.bar(
                member.id() + " catches up", goal, shell.environment().err())) {
            while (true) {
                progress.reached(Math.min(goal, appliedBy(member, probe)));
                TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
            }
        } catch (InterruptedException end) {
            // It is a member now, or will not be one.
        }
    }

    private static long appliedBy(Member member, ClusterProbe probe) {
        probe.ask();
        return probe.reach(Map.of(probe.reported(member.endpoints().binary()), member.id())).values().stream()
                .flatMap(Optional::stream)
                .mapToLong(NodeStatus::appliedIndex)
                .sum();
    }

    /** Returns when nothing more is drawn. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(Invocation.NODE_PATIENCE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
