package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Unheard;
import org.ftqueue.shell.invocation.Invocation;

/**
 * Asks the nodes until their answers allow a verdict on the health of the cluster.
 *
 * <p>One view is not enough. A link that was cut a moment ago still looks fine, and a follower of a busy cluster can be
 * without a leader for a moment. So a cluster is healthy once the leader has heard every member since the command
 * began, and degraded once a member is certainly missing. In a healthy cluster, the first view usually decides.
 */
final class SettledView {
    private static final Duration BETWEEN_VIEWS = Duration.ofMillis(100);

    /** Added to the silence limit, so that the last view shows a silence beyond the limit. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private SettledView() {}

    /**
     * Returns the first view that decides. Blocks for at most a second more than {@link ClusterView#silenceLimit}, and
     * starts no view after the command's deadline; then it returns the latest view.
     *
     * @param startNanos {@link System#nanoTime} before the request that made the leader contact its followers
     */
    static ClusterView await(Invocation shell, long startNanos) throws InterruptedException {
        long waitingSinceNanos = System.nanoTime();
        while (true) {
            // Before the view, or a member that was last heard just before the start could count as heard since.
            Duration sinceStart = Duration.ofNanos(System.nanoTime() - startNanos);
            ClusterView view = shell.view();
            long nowNanos = System.nanoTime();
            if (decides(view, sinceStart)
                    || nowNanos - waitingSinceNanos
                            > view.silenceLimit().plus(MARGIN).toNanos()
                    || sinceStart.compareTo(shell.deadline()) > 0) {
                return view;
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_VIEWS.toNanos());
        }
    }

    /** Returns whether a later view is not needed. */
    static boolean decides(ClusterView view, Duration sinceStart) {
        if (view.leader().isEmpty()) {
            return !view.notAnswering().isEmpty();
        }
        Unheard unheard = Unheard.of(view);
        return unheard.nodes().stream().allMatch(Unheard.Node::isCertain)
                && view.answering().stream()
                        .filter(member -> !unheard.names().contains(member.id().value()))
                        .allMatch(member -> view.lastHeardMillis(member.id()).orElse(0) <= sinceStart.toMillis());
    }
}
