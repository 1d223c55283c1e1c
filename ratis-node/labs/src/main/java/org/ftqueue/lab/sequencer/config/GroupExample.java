package org.ftqueue.lab.sequencer.config;

import org.ftqueue.config.ConfigKey.Section;
import org.ftqueue.config.ExampleText;

/** A group's file to begin with: every key is in it with what it means; what can be left out is a comment. */
public final class GroupExample {
    private static final int FIRST_PORT = 7601;

    private GroupExample() {}

    /** @param members how many, all on one machine */
    public static String of(int members) {
        ExampleText out = new ExampleText();
        out.comment(
                "",
                "A sequencer group of " + members + (members == 1 ? " member" : " members")
                        + " on one machine. Give the same file to every member; 'ftq config check FILE' validates it.");
        out.comment("", "For machines of their own, give each member its host; the ports may then be the same.");
        out.comment(
                "",
                "A key with a # right in front of it shows the default, except under multicast, where it"
                        + " is an example.");
        out.append("\n");
        out.key("", GroupKeys.GROUP, "demo");
        out.leftOut("", GroupKeys.DATAGRAM_BYTES, GroupConfig.USUAL_DATAGRAM_BYTES);
        out.leftOut("", GroupKeys.STRICT, false);
        out.entries(GroupKeys.FILE);
        for (int id = 0; id < members; id++) {
            out.append("  - {id: ").append(id).append(", host: 127.0.0.1, port: ");
            out.append(FIRST_PORT + id).append("}\n");
        }
        out.append("\nmulticast:\n");
        out.leftOut("  ", GroupKeys.MULTICAST_ADDRESS, "239.255.7.6");
        out.leftOut("  ", GroupKeys.MULTICAST_PORT, FIRST_PORT - 1);
        out.leftOut("  ", GroupKeys.MULTICAST_INTERFACE, "eth0");
        out.append("\n# The first limits. Once the group runs, 'ftq queue limits' shows and changes them.\nlimits:\n");
        GroupKeys.FILE
                .of(Section.LIMITS)
                .forEach(key -> out.leftOut("  ", key, key.value().orElseThrow()));
        return out.toString();
    }
}
