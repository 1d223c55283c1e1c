package org.ftqueue.config;

import java.util.Optional;

/**
 * One thing that a configuration can say.
 *
 * @param section  where in the file it stands
 * @param value    what it is when it is not given; empty if it must be given, or follows from other keys, or is nothing
 * @param required it must be given
 * @param says     the same for people
 * @param meaning  one or two sentences
 */
public record ConfigKey<T>(
        Section section,
        String name,
        ValueType<T> type,
        Optional<T> value,
        boolean required,
        String says,
        String meaning) {

    /** The parts of the file. */
    public enum Section {
        TOP(""),
        /** A list; each of its entries has the keys of this section. */
        NODES("nodes"),
        TLS("tls"),
        SQS("sqs"),
        RAFT("raft"),
        LIMITS("limits"),
        /** A list as that of the nodes, in the file of a sequencer group. */
        MEMBERS("members"),
        MULTICAST("multicast"),
        /** A list as that of the nodes, in the file of a run of causal data centres. */
        DATA_CENTRES("dataCentres"),
        /** Its keys are links, named by whoever writes the file. */
        LINKS("links"),
        /** Its keys are keys of the store, named by whoever writes the file. */
        PREREQUISITES("prerequisites");

        private final String title;

        Section(String title) {
            this.title = title;
        }

        /** Whether its keys are not declared: each has the meaning of the one that stands for them. */
        boolean isFree() {
            return this == LINKS || this == PREREQUISITES;
        }

        /** Its own key in the file; empty for the top. */
        public String title() {
            return title;
        }
    }

    public static <T> ConfigKey<T> required(Section section, String name, ValueType<T> type, String meaning) {
        return new ConfigKey<>(section, name, type, Optional.empty(), true, "required", meaning);
    }

    public static <T> ConfigKey<T> otherwise(Section section, String name, ValueType<T> type, T value, String meaning) {
        return new ConfigKey<>(section, name, type, Optional.of(value), false, value.toString(), meaning);
    }

    /** @param says what it is when it is not given */
    public static <T> ConfigKey<T> follows(
            Section section, String name, ValueType<T> type, String says, String meaning) {
        return new ConfigKey<>(section, name, type, Optional.empty(), false, says, meaning);
    }

    /** Returns the same key with another default. */
    public ConfigKey<T> withDefault(T other) {
        return otherwise(section, name, type, other, meaning);
    }

    /** @param node the path of the node or member, where the key is one of these */
    public String path(String node) {
        return switch (section) {
            case TOP -> name;
            case NODES, MEMBERS, DATA_CENTRES -> node + "." + name;
            case TLS, SQS, RAFT, LIMITS, MULTICAST, LINKS, PREREQUISITES -> section.title() + "." + name;
        };
    }

    /** For keys that exist once. */
    public String path() {
        return path(section.title());
    }
}
