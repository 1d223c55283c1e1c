package org.ftqueue.lab.causal.config;

import java.util.List;
import org.ftqueue.config.ConfigWarnings;
import org.ftqueue.config.Setting;

/**
 * The configuration of a run of data centres in force and who said each of its values.
 *
 * @param settings one for each key of the run, of each data centre and of each link, in the order of the file
 */
public record EffectiveCausal(CausalConfig config, List<Setting> settings) {
    public EffectiveCausal {
        settings = List.copyOf(settings);
    }

    /** What is allowed and probably not meant, a line each. */
    public List<String> warnings() {
        List<ConfigWarnings.Server> dataCentres = config.dataCentres().stream()
                .map(each -> new ConfigWarnings.Server("data centre " + each.id(), each.host(), each.bind()))
                .toList();
        return ConfigWarnings.ofAddresses(dataCentres, "data centres", "'causal start' needs --insecure");
    }
}
