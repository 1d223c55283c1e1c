package org.ftqueue.shell.command.doctor;

import java.util.List;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.LoopbackName;
import org.ftqueue.config.NodeConfig;

/** Warns of a node of this machine whose own name resolves to loopback, while other members are elsewhere. Says nothing otherwise. */
record OwnNameCheck(ClusterConfig config, NodeConfig node) implements Check {
    @Override
    public String name() {
        return "host";
    }

    @Override
    public String subject() {
        return node.id().value();
    }

    @Override
    public List<Finding> examine() {
        return LoopbackName.of(config, node).stream()
                .map(fault -> warning(fault.cause(), fault.remedy()))
                .toList();
    }
}
