package org.ftqueue.config;

import java.util.List;

/**
 * A configuration in force and who said each of its values.
 *
 * @param settings one for each key of the cluster and of each node, in the order of the file
 */
public record EffectiveConfig(ClusterConfig config, List<Setting> settings) {

    public EffectiveConfig {
        settings = List.copyOf(settings);
    }

    /** What is allowed and probably not meant, a line each. Looks at the disk. */
    public List<String> warnings() {
        return ConfigWarnings.of(this);
    }
}
