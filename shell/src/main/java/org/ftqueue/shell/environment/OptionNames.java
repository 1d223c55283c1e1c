package org.ftqueue.shell.environment;

import java.util.Arrays;
import picocli.CommandLine.Model.OptionSpec;

/** Chooses among the names of an option. */
public final class OptionNames {
    private OptionNames() {}

    /** Returns the name that messages and completion show: the first long one. */
    public static String usual(OptionSpec option) {
        return Arrays.stream(option.names())
                .filter(name -> name.startsWith("--"))
                .findFirst()
                .orElse(option.longestName());
    }
}
