package org.ftqueue.shell.command.install;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.text.ShellWord;

/** The commands that follow {@code ftq init}. */
final class NextSteps {
    private NextSteps() {}

    /** Returns the lines to print. */
    static List<String> of(ClusterDirectory directory, ClusterDirectory.Written written) {
        List<NodeConfig> added = without(written.nodes(), written.before());
        List<NodeConfig> removed = without(written.before(), written.nodes());
        List<String> lines = new ArrayList<>(List.of("Next:"));
        for (NodeConfig node : added.isEmpty() && removed.isEmpty() ? written.nodes() : added) {
            lines.add(
                    "  ssh " + node.host() + " sudo ftq node install - < " + ShellWord.of(directory.bundle(node.id())));
        }
        if (written.before().isEmpty()) {
            lines.add("  ftq invite shop --role worker --queues 'shop.*' --queues default --out shop.context --context "
                    + ShellWord.of(directory.cluster()));
            lines.add("Keep " + directory.path() + " secret, and keep a copy: it has the CA's key.");
            return lines;
        }
        for (int i = 0; i < Math.max(added.size(), removed.size()); i++) {
            String change = i >= removed.size() ? "add" : i >= added.size() ? "remove" : "replace";
            lines.add("  ftq cluster " + change
                    + (i < removed.size() ? " " + removed.get(i).id() : "")
                    + (i < added.size() ? " " + ShellWord.of(added.get(i).binaryAddress()) : "")
                    + " --context " + ShellWord.of(directory.cluster()));
        }
        if (added.isEmpty() && removed.isEmpty()) {
            lines.add("A node without data then waits for 'ftq cluster replace NODE HOST:PORT --context "
                    + ShellWord.of(directory.cluster()) + "', or for 'add' if it is no member yet.");
        }
        if (!written.founder()) {
            lines.add("These bundles only join a running cluster, since the hosts have changed. If "
                    + directory.cluster() + " has never run, begin again in a new directory, after 'ftq use --forget "
                    + ShellWord.of(directory.cluster()) + "'.");
        }
        return lines;
    }

    private static List<NodeConfig> without(List<NodeConfig> nodes, List<NodeConfig> others) {
        return nodes.stream().filter(node -> !others.contains(node)).toList();
    }
}
