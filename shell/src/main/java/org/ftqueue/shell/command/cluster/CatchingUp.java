package org.ftqueue.shell.command.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.admin.ClusterProbe;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Progress;

/** Shows a person how much of the backlog, or else of the log, a new node has, from a thread of its own, while somebody waits for it. */
final class CatchingUp implements AutoCloseable {
    private static final long BETWEEN_LOOKS_MILLIS = 200;

    private final Thread thread;

    /** Null until the leader reports that it copies a backlog. */
    private volatile CopyProgress copied;

    private CatchingUp(Optional<Member> joining, Invocation shell) {
        this.thread = DaemonThreads.unstarted("catching-up", () -> joining.ifPresent(member -> show(member, shell)));
    }

    /** Shows nothing where nobody looks, or if nobody joins. */
    static CatchingUp watch(Optional<Member> joining, Invocation shell) {
        CatchingUp watching = new CatchingUp(joining, shell);
        if (shell.environment().terminal().error()) {
            watching.thread.start();
        }
        return watching;
    }

    /** Shows this from now on, instead of the log. Any thread. */
    void copied(CopyProgress progress) {
        if (progress.totalBytes() > 0) {
            copied = progress;
        }
    }

    private void show(Member member, Invocation shell) {
        try {
            showLog(member, shell);
            showBacklog(member, shell);
        } catch (InterruptedException end) {
            // It is a member now, or will not be one.
        }
    }

    private void showLog(Member member, Invocation shell) throws InterruptedException {
        ClusterView view = shell.view();
        long goal = view.leader().map(NodeStatus::committedIndex).orElse(0L);
        ClusterProbe probe = new ClusterProbe(shell.cluster().nodes(), Invocation.NODE_PATIENCE);
        try (Progress progress = Progress.bar(
                member.id() + " catches up", goal, shell.environment().err())) {
            while (copied == null) {
                progress.reached(Math.min(goal, appliedBy(member, probe)));
                TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
            }
        }
    }

    /** The backlog grows and shrinks meanwhile, so the bar has the size that it had first. */
    private void showBacklog(Member member, Invocation shell) throws InterruptedException {
        long mebibytes = Math.max(1, copied.totalBytes() >> 20);
        try (Progress progress = Progress.bar(
                member.id() + " copies the backlog (MiB)",
                mebibytes,
                shell.environment().err())) {
            while (true) {
                CopyProgress now = copied;
                progress.reached((long) ((double) now.doneBytes() / now.totalBytes() * mebibytes));
                TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
            }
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
