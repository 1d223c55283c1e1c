package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.local.FreePorts;

/**
 * A local sequencer group that is about to start.
 *
 * @param members how many
 */
public record NewGroup(String name, int members, int datagramBytes, boolean strict) {
    private static final String HOST = "127.0.0.1";

    /**
     * Writes the group's file; starts nothing. The members of a group that was there before keep their ports, so that
     * its address stays what it was, and it keeps its limits.
     */
    public LocalGroup writeTo(Path root) throws IOException {
        if (TargetKind.CLUSTER.isIn(root)) {
            throw Failure.configuration(root + " holds a Raft cluster; another --dir makes a sequencer group");
        }
        Optional<GroupConfig> before = TargetKind.GROUP.isIn(root)
                ? Optional.of(GroupConfigFile.read(TargetKind.GROUP.fileIn(root)))
                : Optional.empty();
        List<MemberConfig> all =
                new ArrayList<>(before.map(GroupConfig::members).orElse(List.of()));
        // As many as there are members, because some may be those that are given already.
        for (int port : FreePorts.findUdp(members, RandomGenerator.getDefault())) {
            if (all.stream().noneMatch(member -> member.port() == port)) {
                all.add(new MemberConfig(all.size(), HOST, port));
            }
        }
        GroupConfig config = new GroupConfig(
                name,
                all.subList(0, members),
                datagramBytes,
                strict,
                before.flatMap(GroupConfig::multicast),
                before.map(GroupConfig::limits).orElse(QueueLimits.DEFAULT));
        Files.writeString(TargetKind.GROUP.fileIn(root), GroupConfigFile.write(config));
        return LocalGroup.open(root);
    }
}
