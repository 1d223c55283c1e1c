package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.shell.environment.ClusterView;

/** Warns of a cluster that lacks access control, unless it has no TLS and only this machine can reach it. */
record AccessCheck(Supplier<ClusterView> look, Supplier<Exposure> exposure) implements Check {
    @Override
    public String name() {
        return "access";
    }

    @Override
    public List<Finding> examine() {
        return look.get().leader().stream()
                .map(leader -> judge(exposure.get(), leader.levels().cluster()))
                .toList();
    }

    private Finding judge(Exposure cluster, Level level) {
        if (!cluster.tls()) {
            return cluster.beyondLoopback()
                    ? warning(
                            "it listens beyond loopback without TLS and access control, so every caller is an admin",
                            "turn on TLS and access control, as operating/security.md says")
                    : ok("it has no TLS, and listens on loopback only");
        }
        if (cluster.accessControl().isEmpty()) {
            return warning("not known: the leader did not answer", "try again with a longer --deadline");
        }
        return cluster.accessControl().get()
                ? ok("access control is on")
                : warning(
                        "access control is off, so every certificate and key is an admin"
                                + (level.isAtLeast(Level.NINTH)
                                        ? ""
                                        : "; 'ftq cluster upgrade' will refuse the cluster"),
                        "give each client its rights with 'ftq access grant', then run 'ftq access enable'");
    }
}
