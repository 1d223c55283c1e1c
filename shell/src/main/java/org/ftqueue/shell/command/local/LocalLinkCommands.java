package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.LinkFault;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.shell.local.LocalLinks.Link;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Partitions of a cluster on this machine: links between its nodes that are cut, slow and healed again. */
final class LocalLinkCommands {
    private static final Table<Map.Entry<Link, LinkFault>> TABLE = new Table<Map.Entry<Link, LinkFault>>()
            .column(Column.everywhere("from"), link -> link.getKey().one())
            .column(Column.everywhere("to"), link -> link.getKey().other())
            .column(Column.everywhere("state"), link -> state(link.getValue()))
            .column(
                    Column.everywhere("delay"),
                    link -> Durations.format(Duration.ofMillis(link.getValue().delayMillis())));

    private static final List<String> ACTIONS = List.of("cut", "slow", "heal", "show");

    private LocalLinkCommands() {}

    /** What can be done to a link, to complete from. */
    static final class Words implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ACTIONS.iterator();
        }
    }

    @Command(
            name = "link",
            description = {
                "Show the links between nodes, or cut, slow and heal one.",
                "Links are bidirectional. Without arguments, shows all links.",
                "  cut         block all traffic, as if packets were lost; connections stay open",
                "  slow DELAY  add this latency in each direction, such as 50ms or 1s",
                "  heal        restore normal traffic",
                "  show        show the link without changing it",
                "A fault lasts until you heal it or stop all nodes; it survives the restart of a node.",
                "Clients can still reach every node. Use --only to send a command to a single node.",
                "Plain output has four columns, separated by tabs: from, to, state, delay."
            },
            footer = {
                "",
                "Examples:",
                "  ftq local link",
                "  ftq local link n1 n2 cut",
                "  ftq local link n1 n2 slow 200ms",
                "  ftq local link n1 n2 heal"
            })
    static final class Between extends ReadingCommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "NODE",
                description = "The node at one end: an id such as 1 or n1, or 'leader', 'follower' or 'last'.")
        private NodeName from;

        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "The node at the other end.")
        private NodeName to;

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "ACTION",
                completionCandidates = Words.class,
                description = "cut, slow, heal or show.")
        private String action;

        @Parameters(
                index = "3",
                arity = "0..1",
                paramLabel = "DELAY",
                description = "With slow: the latency to add, such as 200ms.")
        private String delay;

        @Override
        public boolean onlyReads() {
            return action == null || action.equals("show");
        }

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            ClusterTarget cluster = cluster(shell);
            LocalLinks links = cluster.links();
            if (from == null) {
                return show(links, link -> true, shell);
            }
            Link link = link(cluster, shell);
            String wanted = action == null ? "show" : action;
            if (!ACTIONS.contains(wanted)) {
                throw Failure.usage("'" + wanted + "' cannot be done to a link; there are cut, slow, heal and show");
            }
            if (!wanted.equals("slow") && delay != null) {
                throw Failure.usage("unexpected argument '" + delay + "'; only 'slow' takes one");
            }
            switch (wanted) {
                case "cut" -> cluster.disturb(link, LinkFault.CUT, shell.state());
                case "slow" -> slow(cluster, link, shell);
                case "heal" -> cluster.heal(link::equals, shell.state());
                default -> {
                    // It is shown in any case.
                }
            }
            return show(links, link::equals, shell);
        }

        private Link link(ClusterTarget cluster, Invocation shell) {
            if (to == null) {
                throw Failure.usage(
                        "a link has two ends; for example: ftq local link " + ShellWord.of(from) + " n2 cut");
            }
            List<NodeId> ends = cluster.members(List.of(from, to), shell);
            NodeId one = ends.get(0);
            NodeId other = ends.get(1);
            if (one.equals(other)) {
                throw Failure.usage("a link joins two nodes, and both ends of this one are " + one);
            }
            return Link.between(one, other);
        }

        private void slow(ClusterTarget cluster, Link link, Invocation shell) throws IOException, InterruptedException {
            if (delay == null) {
                throw Failure.usage("how slow? For example: ftq local link " + ShellWord.of(from) + " "
                        + ShellWord.of(to) + " slow 200ms");
            }
            if (delay.matches("[0-9.]+")) {
                throw Failure.usage("'" + delay + "' has no unit; a delay looks like 200ms or 1s");
            }
            Duration each = Invocation.checked(() -> Durations.parse(delay));
            cluster.disturb(link, Invocation.checked(() -> LinkFault.slow(each.toMillis())), shell.state());
            Duration electionTimeout = cluster.links().electionTimeout();
            Duration answer = each.multipliedBy(2);
            if (answer.compareTo(electionTimeout) >= 0 && shell.output().forPeople()) {
                shell.output()
                        .remark("a round trip takes " + Durations.format(answer)
                                + " now, longer than the election timeout of "
                                + Durations.format(electionTimeout)
                                + ": these two nodes will time out on each other");
            }
        }
    }

    @Command(
            name = "isolate",
            description = {
                "Simulate a network partition by cutting all links between a node and the others.",
                "Nodes that are isolated together can still reach each other. Clients can still reach every node:",
                "use --only to send a command to a single node and test its side of the partition.",
                "Plain output has four columns, separated by tabs: from, to, state, delay."
            },
            footer = {
                "",
                "Examples:",
                "  ftq local isolate leader",
                "  ftq local isolate n1",
                "  ftq queue push jobs hello              the majority accepts it",
                "  ftq queue push jobs hello --only n1    the minority rejects it",
                "  ftq local heal"
            })
    static final class Isolate extends ShellCommand {
        @Parameters(arity = "1..*", paramLabel = "NODE", description = NodeName.HELP)
        private List<NodeName> nodes;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            ClusterTarget cluster = cluster(shell);
            List<Link> between = cluster.isolate(cluster.members(nodes, shell), shell.state());
            return show(cluster.links(), between::contains, shell);
        }
    }

    @Command(
            name = "heal",
            description = {
                "Restore all links between nodes, or all links of one node.",
                "Without a node, it also reconnects the programs of 'app isolate'.",
                "Plain output has four columns, separated by tabs: from, to, state, delay."
            },
            footer = {"", "Examples:", "  ftq local heal", "  ftq local heal n1"})
    static final class Heal extends ShellCommand {
        @Parameters(
                arity = "0..*",
                paramLabel = "NODE",
                description =
                        "Restore only the links of this node: an id such as 1 or n1, or 'leader', 'follower' or 'last'.")
        private List<NodeName> nodes = new ArrayList<>();

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            ClusterTarget cluster = cluster(shell);
            Collection<NodeId> named = cluster.members(nodes, shell);
            Predicate<Link> meant = link -> named.isEmpty() || named.stream().anyMatch(link::joins);
            cluster.heal(meant, shell.state());
            if (named.isEmpty()) {
                cluster.healPrograms(shell.state());
            }
            return show(cluster.links(), meant, shell);
        }
    }

    /** The local cluster, if it is the one that other commands go to: elsewhere nobody would notice what is done to it. */
    private static ClusterTarget cluster(Invocation shell) throws IOException {
        LocalCluster cluster = shell.localCluster();
        if (!shell.cluster().meets(cluster.choice())) {
            throw Failure.usage(
                    "commands go to " + NodeAddress.join(shell.cluster().nodes())
                            + ", whose links are not those of 'ftq local'; --dir DIR names a cluster of this machine");
        }
        return new ClusterTarget(cluster);
    }

    private static ExitCode show(LocalLinks links, Predicate<Link> wanted, Invocation shell) throws IOException {
        return shell.print(TABLE.of(
                "links",
                links.all().entrySet().stream()
                        .filter(link -> wanted.test(link.getKey()))
                        .toList()));
    }

    static String state(LinkFault fault) {
        return fault.cut() ? "cut" : fault.isNone() ? "up" : "slow";
    }
}
