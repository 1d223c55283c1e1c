package org.ftqueue.shell.command.labs.causal;

import java.nio.file.Path;
import java.util.List;
import org.ftqueue.config.Overrides;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.CausalExample;
import org.ftqueue.lab.causal.config.EffectiveCausal;
import org.ftqueue.lab.causal.node.DataCentreException;
import org.ftqueue.lab.causal.record.RecordException;
import org.ftqueue.shell.environment.Lab;

/** Gives the rest of the shell its access to causal runs. */
public final class CausalLab implements Lab {
    @Override
    public boolean describes(Path file) {
        return CausalConfigFile.describesDataCentres(file);
    }

    @Override
    public Configuration read(Path file, Overrides overrides) {
        EffectiveCausal run = CausalConfigFile.read(file, overrides);
        List<String> addresses = run.config().dataCentres().stream()
                .map(dataCentre -> dataCentre.host() + ":" + dataCentre.port())
                .toList();
        return new Configuration(
                run.config().name(), addresses.size(), String.join(",", addresses), run.settings(), run::warnings);
    }

    @Override
    public String example(int members) {
        return CausalExample.of(members);
    }

    @Override
    public boolean isConfigurationError(Throwable thrown) {
        return thrown instanceof DataCentreException || thrown instanceof RecordException;
    }
}
