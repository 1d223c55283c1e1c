package org.ftqueue.shell.command.labs.causal;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.lab.causal.client.CausalOperator;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.LinkStatus;

/**
 * The causal data centres of a run as they answered, one by one, at about one moment. Not a consistent cut.
 *
 * @param dataCentres in order of their ids
 */
public record RunView(String run, List<DataCentre> dataCentres) {

    /** @param status empty if it did not answer in time */
    public record DataCentre(int id, NodeAddress address, Optional<DataCentreStatus> status) {}

    public RunView {
        dataCentres = List.copyOf(dataCentres);
    }

    /** Asks all at the same time. */
    public static RunView of(CausalConfig config, Duration timeout) {
        Map<Integer, CompletableFuture<Optional<DataCentreStatus>>> asked = new TreeMap<>();
        for (DataCentreConfig dataCentre : config.dataCentres()) {
            asked.put(
                    dataCentre.id(),
                    CausalOperator.status(address(dataCentre), timeout)
                            .handle((status, silence) -> Optional.ofNullable(status)));
        }
        return new RunView(
                config.name(),
                config.dataCentres().stream()
                        .map(dataCentre -> new DataCentre(
                                dataCentre.id(),
                                address(dataCentre),
                                asked.get(dataCentre.id()).join()))
                        .toList());
    }

    public static NodeAddress address(DataCentreConfig dataCentre) {
        return new NodeAddress(dataCentre.host(), dataCentre.port());
    }

    /** Ids of those that answer. */
    public List<Integer> answering() {
        return dataCentres.stream()
                .filter(dataCentre -> dataCentre.status().isPresent())
                .map(DataCentre::id)
                .toList();
    }

    /** Whether no data centre that answers still tries to reach another one that answers. */
    public boolean linked() {
        List<Integer> there = answering();
        return dataCentres.stream()
                .flatMap(dataCentre -> dataCentre.status().stream())
                .flatMap(status -> status.links().stream())
                .filter(link -> there.contains(link.to()))
                .noneMatch(link -> link.state() == LinkStatus.State.CONNECTING);
    }
}
