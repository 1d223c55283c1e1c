package org.ftqueue.config;

import java.util.List;

/**
 * A group's configuration in force and who said each of its values.
 *
 * @param settings one for each key of the group and of each member, in the order of the file
 */
public record EffectiveGroup(GroupConfig config, List<Setting> settings) {
    public EffectiveGroup {
        settings = List.copyOf(settings);
    }

    /** What is allowed and probably not meant, a line each. */
    public List<String> warnings() {
        return ConfigWarnings.of(this);
    }
}
