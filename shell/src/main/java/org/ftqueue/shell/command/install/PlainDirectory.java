package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;

/**
 * A node in one directory, which the user starts.
 *
 * @param remarks gets the lines for the user
 */
record PlainDirectory(Path configuration, Consumer<String> remarks) implements Machine {
    /** Returns the command that starts the node of this directory. */
    static String startCommand(Path configuration, NodeId node) {
        return "ftq node start "
                + ShellWord.line(List.of(
                        "--config", configuration.resolve(ClusterChoice.FILE).toString(), "--id", node.value()));
    }

    @Override
    public Path data() {
        return configuration.resolve("data");
    }

    @Override
    public void prepare() throws IOException {
        FileAccess.createDirectory(configuration);
        FileAccess.createDirectory(configuration.resolve(ConfigurationText.CERTIFICATES));
        FileAccess.createDirectory(data());
    }

    @Override
    public void giveToNode(Path file) throws IOException {
        FileAccess.give(file, configuration);
    }

    @Override
    public void retire(NodeId node) {
        remarks.accept("If the earlier node " + node + " of this directory still runs, stop it.");
    }

    @Override
    public void scheduleBackups(Path directory) throws IOException {
        FileAccess.createDirectory(directory);
        remarks.accept("With --dir there is no timer. Run this every hour, as with cron:");
        remarks.accept(
                "  ftq backup create " + ShellWord.of(directory) + " --keep 24 --dir " + ShellWord.of(configuration));
    }

    @Override
    public void start(NodeConfig node, boolean restart) {
        remarks.accept("Start the node with this command, unless it runs:");
        remarks.accept("  " + startCommand(configuration, node.id()));
    }
}
