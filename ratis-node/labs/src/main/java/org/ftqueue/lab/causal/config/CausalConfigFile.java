package org.ftqueue.lab.causal.config;

import static org.ftqueue.config.ConfigText.host;
import static org.ftqueue.config.ConfigText.line;
import static org.ftqueue.config.ConfigText.quoted;

import java.nio.file.Path;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.ConfigText;
import org.ftqueue.config.Overrides;
import org.ftqueue.config.Settings;

/** Reads and writes the YAML file of a run of causal data centres. */
public final class CausalConfigFile {

    private CausalConfigFile() {}

    /**
     * Reads a run's file and nothing else.
     *
     * @throws ConfigException with every mistake in it
     */
    public static CausalConfig read(Path file) {
        return read(file, Overrides.NONE).config();
    }

    /**
     * Reads a run's file and what is said instead of it.
     *
     * @throws ConfigException with every mistake in all of them
     */
    public static EffectiveCausal read(Path file, Overrides overrides) {
        return parse(file.toString(), ConfigText.read(file), overrides);
    }

    /**
     * Whether the file means to describe data centres, however badly.
     *
     * @throws ConfigException if it cannot be read or is no YAML
     */
    public static boolean describesDataCentres(Path file) {
        return CausalKeys.FILE.isOf(file.toString(), ConfigText.read(file));
    }

    /** Returns whether an environment variable overrides a key of such a file, or is a misspelling of one. */
    public static boolean isVariable(String name) {
        return Overrides.isVariable(CausalKeys.FILE, name);
    }

    public static EffectiveCausal parse(String file, String yaml, Overrides overrides) {
        return new CausalRecords(Settings.parse(CausalKeys.FILE, file, yaml, overrides)).make();
    }

    /** The file's text; reading it gives the same configuration again. */
    public static String write(CausalConfig config) {
        StringBuilder out = new StringBuilder();
        line(out, "", CausalKeys.RUN, config.name());
        line(out, "", CausalKeys.SEED, config.seed());
        out.append("dataCentres:\n");
        for (DataCentreConfig dataCentre : config.dataCentres()) {
            out.append("  - {id: ").append(dataCentre.id());
            out.append(host(dataCentre.host(), dataCentre.bind()));
            out.append(", port: ").append(dataCentre.port()).append("}\n");
        }
        if (!config.links().isEmpty()) {
            out.append("links:\n");
            config.links().forEach(link -> out.append("  " + link.name() + ": " + link.delay() + "\n"));
        }
        if (!config.prerequisites().isEmpty()) {
            out.append("prerequisites:\n");
            config.prerequisites()
                    .forEach((key, needed) -> out.append("  " + quoted(key) + ": " + quoted(needed) + "\n"));
        }
        return out.toString();
    }
}
