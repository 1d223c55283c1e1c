package org.ftqueue.shell.command.doctor;

import java.nio.file.Path;
import java.util.List;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.ConfigException;

/** The file of a cluster: every mistake in it is a row. */
record ConfigurationCheck(Path file) implements Check {

    @Override
    public String name() {
        return "configuration";
    }

    @Override
    public String subject() {
        return file.toString();
    }

    @Override
    public List<Finding> examine() {
        try {
            ClusterConfig config = ClusterConfigFile.read(file);
            return List.of(ok("cluster " + config.name() + " of "
                    + Words.count(config.nodes().size(), "node") + ", transport "
                    + config.raft().transport()));
        } catch (ConfigException e) {
            return e.mistakes().stream()
                    .map(mistake -> failed(mistake, "correct the file on every node"))
                    .toList();
        }
    }
}
