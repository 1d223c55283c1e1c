package org.ftqueue.shell.command.labs.sequencer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.sequencer.GroupLog;
import org.ftqueue.lab.sequencer.Instruments;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.ftqueue.lab.sequencer.net.DatagramFaultsFile;
import org.ftqueue.lab.sequencer.node.SequencerNode;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Foreground;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Run a member of a group in the foreground.",
            "Its log goes to standard output; SIGTERM or Ctrl-C stops it.",
            "With --port, membership is dynamic: member 0 starts the group, and the others join one by one.",
            "With --config or --members, membership is fixed. These members may start in any order; no message",
            "is ordered until all of them have made contact.",
            "State is in memory only, so a stopped member cannot rejoin: restart the whole group.",
            "--set overrides FTQ_… variables, which override the file; 'ftq config show' shows the result."
        },
        footer = {
            "",
            "Examples:",
            "  ftq sequencer start --id 0 --port 9000",
            "  ftq sequencer start --id 1 --port 9001 --join 127.0.0.1:9000",
            "  ftq sequencer start --config conf/sequencer-3.yaml --id 0",
            "  ftq sequencer start --id 0 --members 127.0.0.1:9000,127.0.0.1:9001,127.0.0.1:9002",
            "  ftq sequencer start --config conf/sequencer-3.yaml --id 0 --loss 10%% --delay 1..20 --seed 7"
        })
final class SequencerStart extends ShellCommand {
    static final String DEFAULT_GROUP = "demo";

    @Option(names = "--config", paramLabel = "FILE", description = "Configuration file of the group.")
    private Path file;

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,HOST:PORT,…",
            description = "Addresses of all members in id order, instead of --config. Give every member the same list.")
    private String members;

    @Option(names = "--id", paramLabel = "MEMBER", required = true, description = "Id of this member: 0, 1, 2, …")
    private String id;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "With --members or --port: the group's name (default: demo).")
    private String group;

    @Mixin
    private GroupEntry entry;

    @Mixin
    private GroupShape shape;

    @Option(
            names = "--insecure",
            description = "Allow listening on non-loopback addresses, without encryption or authentication.")
    private boolean insecure;

    @Option(
            names = "--trace",
            description = "Log each request, turn, gap, repair and delivery as it happens, up to "
                    + EventPrinter.MAX_EVENTS_PER_SECOND + " lines a second.")
    private boolean trace;

    @Mixin
    private SetOption overrides;

    @Mixin
    private FaultOptions faults;

    @Option(
            names = "--faults",
            paramLabel = "FILE",
            hidden = true,
            description = "File with the datagram faults that 'ftq sequencer local' injects.")
    private Path faultsFile;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        int self = memberId();
        if (file == null && members == null && entry.given().isPresent()) {
            return grow(entry.self(self), shell);
        }
        GroupConfig config = config(shell);
        if (self >= config.members().size()) {
            throw Failure.configuration("there is no member " + self + ": "
                    + (config.members().size() == 1
                            ? "the id of the only member is 0"
                            : "the ids of " + config.members().size() + " members are 0 to "
                                    + (config.members().size() - 1)));
        }
        requireLoopback(config.members().get(self));
        SequencerNode node = SequencerNode.start(config, self, faults.of(self), instruments(self));
        if (faultsFile != null) {
            new DatagramFaultsFile(faultsFile)
                    .follow(faults.of(self), next -> node.change(next).join());
        }
        return Foreground.run(node::close, node::awaitStopped);
    }

    /** A member of a group that was not told how many there will be. */
    private ExitCode grow(MemberConfig self, Invocation shell) throws InterruptedException {
        if (overrides.isGiven()) {
            throw Failure.usage("--set goes with --config; with --port, use --group, --datagram and --strict");
        }
        requireLoopback(self);
        SequencerNode node = entry.start(
                self, Optional.ofNullable(group), shape, shell, faults.of(self.id()), instruments(self.id()));
        return Foreground.run(node::close, node::awaitStopped);
    }

    private Instruments instruments(int self) {
        return trace
                ? Instruments.listening(new EventPrinter(new GroupLog(self)::event, Clock.system()::monotonicNanos))
                : Instruments.NONE;
    }

    private void requireLoopback(MemberConfig self) {
        Foreground.requireLoopback(
                insecure, "member " + self.id(), self.bind(), "encryption and authentication, which it does not have");
    }

    private int memberId() {
        try {
            int number = Integer.parseInt(id);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException notOne) {
            // falls through to the one message
        }
        throw Failure.usage("'" + id + "' is not a member id; members are 0, 1, 2 and so on");
    }

    private GroupConfig config(Invocation shell) {
        if ((file == null) == (members == null)) {
            throw Failure.usage("no group is given: use --config FILE, or --members HOST:PORT,…, or --port PORT for"
                    + " one that grows");
        }
        if (entry.given().isPresent()) {
            throw Failure.usage(entry.given().get() + " is for a group that grows, without --config and --members");
        }
        if (file != null) {
            Optional<String> flag = group == null ? shape.given() : Optional.of("--group");
            if (flag.isPresent()) {
                throw Failure.usage(flag.get() + " goes with --members; use --set to override a configuration file");
            }
            return GroupConfigFile.read(file, overrides.forFile(TargetKind.GROUP, file, shell))
                    .config();
        }
        if (overrides.isGiven()) {
            throw Failure.usage("--set goes with --config; with --members, use --group, --datagram and --strict");
        }
        return Invocation.checked(() -> new GroupConfig(
                group == null ? DEFAULT_GROUP : group,
                memberList(),
                shape.datagramBytes(),
                shape.strict(),
                Optional.empty(),
                QueueLimits.DEFAULT));
    }

    private List<MemberConfig> memberList() {
        List<MemberConfig> list = new ArrayList<>();
        for (NodeAddress address : NodeAddress.parseList(members)) {
            if (list.stream()
                    .anyMatch(other -> other.host().equals(address.host()) && other.port() == address.port())) {
                throw new IllegalArgumentException(
                        "--members names " + address.hostAndPort() + " twice; each member has an address of its own");
            }
            list.add(new MemberConfig(list.size(), address.host(), address.port()));
        }
        return list;
    }
}
