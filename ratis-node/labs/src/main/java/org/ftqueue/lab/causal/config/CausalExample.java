package org.ftqueue.lab.causal.config;

import java.util.TreeMap;
import org.ftqueue.config.ExampleText;

/** The file of a run to begin with: every key is in it with what it means; what can be left out is a comment. */
public final class CausalExample {
    private static final int FIRST_PORT = 7701;

    private CausalExample() {}

    /** @param dataCentres how many, all on one machine */
    public static String of(int dataCentres) {
        ExampleText out = new ExampleText();
        out.comment(
                "",
                "A run of " + dataCentres + (dataCentres == 1 ? " data centre" : " data centres")
                        + " on one machine. Give the same file to each of them; 'ftq config check FILE' validates it.");
        out.comment(
                "",
                "A key with a # right in front of it shows the default, except under links, where it is an"
                        + " example.");
        out.append("\n");
        out.key("", CausalKeys.RUN, "demo");
        out.leftOut("", CausalKeys.SEED, CausalConfig.USUAL_SEED);
        out.entries(CausalKeys.FILE);
        for (int id = 1; id <= dataCentres; id++) {
            out.append("  - {id: ").append(id).append(", host: 127.0.0.1, port: ");
            out.append(FIRST_PORT + id - 1).append("}\n");
        }
        out.append("\nlinks:\n");
        out.comment("  ", CausalKeys.DELAY.meaning());
        out.append("  #1->").append(Math.max(2, dataCentres)).append(": 1s..5s\n");
        out.append("\nprerequisites:\n");
        out.comment("  ", CausalKeys.PREREQUISITE.meaning());
        new TreeMap<>(CausalConfig.RING).forEach((key, needed) -> out.append("  " + key + ": " + needed + "\n"));
        return out.toString();
    }
}
