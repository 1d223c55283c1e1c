package org.ftqueue.shell.local;

import java.util.List;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.shell.environment.Failure;

/**
 * Values that {@code ftq local start} writes into the file of its cluster.
 *
 * @param flags each {@code KEY=VALUE}
 */
public record LocalSettings(List<String> flags) {
    /** Changes nothing. */
    public static final LocalSettings NONE = new LocalSettings(List.of());

    /** Returns the configuration with these values. Throws a {@code ConfigException} or {@link Failure} for a wrong one. */
    ClusterConfig applyTo(ClusterConfig config) {
        ClusterConfig changed = flags.isEmpty() ? config : ClusterConfigFile.changed(config, flags);
        if (!changed.data().equals(config.data())) {
            throw Failure.usage("--set data: a local cluster keeps its data in its directory; choose that with --dir");
        }
        return changed;
    }

    /** The same for a cluster that has run, and so has stored its name and limits. */
    ClusterConfig applyToFounded(ClusterConfig config) {
        ClusterConfig changed = applyTo(config);
        if (!changed.limits().equals(config.limits())) {
            throw Failure.configuration(
                    "--set: the limits in the file apply only to a new cluster; change them with 'ftq queue limits'");
        }
        if (!changed.name().equals(config.name())) {
            throw Failure.configuration("--set cluster: a cluster keeps its name; another --dir makes another cluster");
        }
        return changed;
    }
}
