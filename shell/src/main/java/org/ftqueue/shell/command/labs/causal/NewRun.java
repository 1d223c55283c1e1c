package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.config.LinkConfig;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.local.FreePorts;

/**
 * A run of causal data centres on this machine that is about to start for the first time.
 *
 * @param dataCentres how many
 * @param links       those that are slow
 */
public record NewRun(String name, int dataCentres, List<LinkConfig> links) {
    private static final String HOST = "127.0.0.1";

    public NewRun {
        links = List.copyOf(links);
    }

    /** Writes the run's file; starts nothing. */
    public LocalRun writeTo(Path root) throws IOException {
        for (TargetKind other : List.of(TargetKind.CLUSTER, TargetKind.GROUP)) {
            if (other.isIn(root)) {
                throw Failure.configuration(
                        root + " holds " + other.fileIn(root).getFileName()
                                + ", which belongs to a cluster or group; choose another --dir for a run of data centres");
            }
        }
        List<DataCentreConfig> all = new ArrayList<>();
        for (int port : FreePorts.find(dataCentres, RandomGenerator.getDefault())) {
            all.add(new DataCentreConfig(all.size() + 1, HOST, port));
        }
        CausalConfig config = new CausalConfig(name, all, links, CausalConfig.RING, CausalConfig.USUAL_SEED);
        Files.writeString(TargetKind.RUN.fileIn(root), CausalConfigFile.write(config));
        return LocalRun.open(root);
    }
}
