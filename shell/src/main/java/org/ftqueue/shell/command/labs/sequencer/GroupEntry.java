package org.ftqueue.shell.command.labs.sequencer;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.lab.sequencer.Instruments;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.node.SequencerNode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Option;

/** A member of a group that grows: the first begins it, each other one joins. */
final class GroupEntry {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int HIGHEST_PORT = 65_535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "UDP port of this member, in a group that members join one by one. The first member needs no "
                    + "other address.")
    private Integer port;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "With --port: the address at which other members reach this member (default: 127.0.0.1).")
    private String host;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            description =
                    "With --port: the address of any member of the group to join. This member joins with the next id.")
    private String contact;

    /** The first of these options that was given. */
    Optional<String> given() {
        return port != null
                ? Optional.of("--port")
                : contact != null ? Optional.of("--join") : host != null ? Optional.of("--host") : Optional.empty();
    }

    /** Where this member is reached. */
    MemberConfig self(int id) {
        if (port == null) {
            throw Failure.usage(given().orElseThrow() + " needs --port, the UDP port of this member");
        }
        if (port < 1 || port > HIGHEST_PORT) {
            throw Failure.usage("a port is a number from 1 to " + HIGHEST_PORT + ", not " + port);
        }
        if (id >= GroupConfig.MAX_MEMBERS) {
            throw Failure.usage("a group has at most " + GroupConfig.MAX_MEMBERS + " members, with ids from 0 on");
        }
        if (id == 0 && contact != null) {
            throw Failure.usage("member 0 begins a group: leave out --join, or give the next id of that group");
        }
        if (id > 0 && contact == null) {
            throw Failure.usage("member 0 begins a group, and member " + id + " joins one: add --join HOST:PORT");
        }
        return new MemberConfig(id, host == null ? LOOPBACK : host, port);
    }

    /** @param shape what all members have alike; comes from the group if this one joins */
    SequencerNode start(
            MemberConfig self,
            Optional<String> group,
            GroupShape shape,
            Invocation shell,
            DatagramFaults faults,
            Instruments instruments) {
        if (contact == null) {
            return SequencerNode.found(
                    Invocation.checked(() -> new GroupConfig(
                            group.orElse(SequencerStart.DEFAULT_GROUP),
                            List.of(self),
                            shape.datagramBytes(),
                            shape.strict(),
                            Optional.empty(),
                            QueueLimits.DEFAULT)),
                    faults,
                    instruments);
        }
        Optional<String> flag = group.isPresent() ? Optional.of("--group") : shape.given();
        if (flag.isPresent()) {
            throw Failure.usage(flag.get()
                    + " is only for the member that starts the group; a joining member gets it from the group");
        }
        List<NodeAddress> one = Invocation.checked(() -> NodeAddress.parseList(contact));
        if (one.size() != 1) {
            throw Failure.usage("--join takes one address: any member of the group");
        }
        return SequencerNode.join(self, one.get(0), shell.deadline(), faults, instruments);
    }
}
