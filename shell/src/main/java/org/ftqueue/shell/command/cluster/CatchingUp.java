package org.ftqueue.shell.command.cluster;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Member;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.NodeProbe;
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
        NodeAddress address = shell.cluster()
                .nodes()
                .get(0)
                .another(member.endpoints().binary())
                .inCluster(view.clusterId());
        try (Progress progress = Progress.bar(
                member.id() + " catches up", goal, shell.environment().err())) {
            while (true) {
                progress.reached(Math.min(goal, appliedBy(address)));
                TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
            }
        } catch (InterruptedException end) {
            // It is a member now, or will not be one.
        }
    }

    private static long appliedBy(NodeAddress address) {
        try {
            return NodeProbe.status(address, Invocation.NODE_PATIENCE).join().appliedIndex();
        } catch (CompletionException silent) {
            return 0;
        }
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
