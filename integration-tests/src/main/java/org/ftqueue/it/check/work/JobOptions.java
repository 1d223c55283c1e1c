package org.ftqueue.it.check.work;

import java.util.Optional;

/**
 * The options of a push from level 4 on.
 *
 * @param replace whether an item that waits with the unique key gets the new value
 */
public record JobOptions(Optional<String> batch, Optional<String> unique, boolean replace, boolean untilDone) {
    public static final JobOptions NONE = new JobOptions(Optional.empty(), Optional.empty(), false, false);

    public JobOptions inBatch(String name) {
        return new JobOptions(Optional.of(name), unique, replace, untilDone);
    }

    public JobOptions uniqueBy(String key, boolean replacing) {
        return new JobOptions(batch, Optional.of(key), replacing, false);
    }

    public JobOptions uniqueUntilDone(String key) {
        return new JobOptions(batch, Optional.of(key), false, true);
    }

    /** Returns its words in a history, each after a blank. */
    @Override
    public String toString() {
        return batch.map(name -> " batch " + name).orElse("")
                + unique.map(key -> " unique " + key).orElse("")
                + (replace ? " replace" : "")
                + (untilDone ? " until-done" : "");
    }
}
