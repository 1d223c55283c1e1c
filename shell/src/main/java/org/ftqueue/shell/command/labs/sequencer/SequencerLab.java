package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.ftqueue.config.Overrides;
import org.ftqueue.lab.sequencer.config.EffectiveGroup;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.lab.sequencer.config.GroupExample;
import org.ftqueue.shell.command.doctor.Check;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Lab;
import org.ftqueue.shell.targets.LabView;
import org.ftqueue.shell.targets.NetworkTarget;

/** Gives the rest of the shell its access to sequencer groups. */
public final class SequencerLab implements Lab, LabView.Source, NetworkTarget.Source, Check.OfLab {
    @Override
    public boolean describes(Path file) {
        return GroupConfigFile.describesGroup(file);
    }

    @Override
    public Configuration read(Path file, Overrides overrides) {
        EffectiveGroup group = GroupConfigFile.read(file, overrides);
        GroupConfig config = group.config();
        return new Configuration(
                config.name(), config.members().size(), config.address(), group.settings(), group::warnings);
    }

    @Override
    public String example(int members) {
        return GroupExample.of(members);
    }

    @Override
    public LabView look(ClusterChoice choice, Duration timeout) {
        return GroupView.of(choice, timeout);
    }

    @Override
    public NetworkTarget<?> targetIn(Path directory) throws IOException {
        return LocalGroup.open(LocalGroup.resolved(directory));
    }

    @Override
    public Check check(Supplier<ClusterChoice> choice, Duration timeout) {
        return new GroupCheck(() -> GroupView.of(choice.get(), timeout));
    }
}
