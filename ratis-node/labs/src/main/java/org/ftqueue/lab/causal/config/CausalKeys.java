package org.ftqueue.lab.causal.config;

import static org.ftqueue.config.ConfigKey.follows;
import static org.ftqueue.config.ConfigKey.otherwise;
import static org.ftqueue.config.ConfigKey.required;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ftqueue.config.ConfigKey;
import org.ftqueue.config.ConfigKey.Section;
import org.ftqueue.config.ConfigKeys;
import org.ftqueue.config.ConfigSchema;
import org.ftqueue.config.NumberedEntries;
import org.ftqueue.config.ValueType;

/** The declaration of all keys of the file of a run of causal data centres, as {@link ConfigKeys} is for a cluster's. */
public final class CausalKeys {
    private static final int MAX_KEY_BYTES = 255;

    static final ConfigKey<String> RUN = required(
            Section.TOP,
            "run",
            ValueType.clusterName(),
            "The name of the run. Data centres of another run are refused.");
    static final ConfigKey<Long> SEED = otherwise(
            Section.TOP,
            "seed",
            ValueType.whole(0L, Long.MAX_VALUE, ""),
            CausalConfig.USUAL_SEED,
            "The seed of the random delays; the same seed gives the same delays.");

    static final ConfigKey<Integer> ID = required(
            Section.DATA_CENTRES, "id", dataCentreId(), "Which data centre this entry is: 1, 2, 3, … without a gap.");
    static final ConfigKey<String> HOST = otherwise(
            Section.DATA_CENTRES,
            "host",
            ValueType.host(),
            "127.0.0.1",
            "The address that the other data centres and the clients connect to.");
    static final ConfigKey<String> BIND = follows(
            Section.DATA_CENTRES,
            "bind",
            ValueType.bind(),
            "host",
            "The address that the data centre listens on, if that is not host; 0.0.0.0 or :: means all of the"
                    + " machine's.");
    static final ConfigKey<Integer> PORT = required(
            Section.DATA_CENTRES, "port", ValueType.port(), "The TCP port, for data centres and clients alike.");

    static final ConfigKey<LinkDelay> DELAY = follows(
            Section.LINKS,
            "FROM->TO",
            linkDelay(),
            "0s",
            "The delay of writes from data centre FROM to data centre TO. A range gives each message a"
                    + " random delay; messages stay in order.");
    static final ConfigKey<String> PREREQUISITE = follows(
            Section.PREREQUISITES,
            "KEY",
            storeKey(),
            "none",
            "The key that must have a value before a write of KEY is shown, in every data centre.");

    /** In the order of the file. */
    public static final ConfigSchema FILE = new ConfigSchema(
            List.of(RUN, SEED, ID, HOST, BIND, PORT, DELAY, PREREQUISITE), Section.DATA_CENTRES, ID, "data centre");

    static final NumberedEntries DATA_CENTRES = new NumberedEntries(FILE.entry(), 1, ID, HOST, BIND, PORT);

    private CausalKeys() {}

    private static ValueType<Integer> dataCentreId() {
        ValueType<Integer> number = ValueType.whole(1, CausalConfig.MAX_DATA_CENTRES, "");
        return new ValueType<>("the id of a data centre: 1, 2, 3 and so on", "", number.parse());
    }

    private static ValueType<LinkDelay> linkDelay() {
        return ValueType.parsedBy("a delay up to an hour such as 250ms, 5s or 1s..5s", LinkDelay::parse);
    }

    private static ValueType<String> storeKey() {
        return new ValueType<>(
                "a key of 1 to 255 bytes",
                "",
                text -> Optional.of(text)
                        .filter(key -> !key.isEmpty() && key.getBytes(StandardCharsets.UTF_8).length <= MAX_KEY_BYTES));
    }
}
