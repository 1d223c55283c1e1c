package org.ftqueue.lab.sequencer.config;

import static org.ftqueue.config.ConfigText.host;
import static org.ftqueue.config.ConfigText.limits;
import static org.ftqueue.config.ConfigText.line;
import static org.ftqueue.config.ConfigText.quoted;

import java.nio.file.Path;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.ConfigText;
import org.ftqueue.config.Overrides;
import org.ftqueue.config.Settings;

/** Reads and writes the YAML file of a sequencer group. */
public final class GroupConfigFile {

    private GroupConfigFile() {}

    /**
     * Reads a group's file and nothing else.
     *
     * @throws ConfigException with every mistake in it
     */
    public static GroupConfig read(Path file) {
        return read(file, Overrides.NONE).config();
    }

    /**
     * Reads a group's file and what is said instead of it.
     *
     * @throws ConfigException with every mistake in all of them
     */
    public static EffectiveGroup read(Path file, Overrides overrides) {
        return parse(file.toString(), ConfigText.read(file), overrides);
    }

    /**
     * Whether the file means to describe a group, however badly.
     *
     * @throws ConfigException if it cannot be read or is no YAML
     */
    public static boolean describesGroup(Path file) {
        return GroupKeys.FILE.isOf(file.toString(), ConfigText.read(file));
    }

    public static EffectiveGroup parse(String file, String yaml, Overrides overrides) {
        return new GroupRecords(Settings.parse(GroupKeys.FILE, file, yaml, overrides)).make();
    }

    /** Returns whether an environment variable overrides a key of such a file, or is a misspelling of one. */
    public static boolean isVariable(String name) {
        return Overrides.isVariable(GroupKeys.FILE, name);
    }

    /** The file's text; reading it gives the same configuration again. */
    public static String write(GroupConfig config) {
        StringBuilder out = new StringBuilder();
        line(out, "", GroupKeys.GROUP, config.name());
        line(out, "", GroupKeys.DATAGRAM_BYTES, config.datagramBytes());
        line(out, "", GroupKeys.STRICT, config.strict());
        out.append("members:\n");
        for (MemberConfig member : config.members()) {
            out.append("  - {id: ").append(member.id());
            out.append(host(member.host(), member.bind()));
            out.append(", port: ").append(member.port()).append("}\n");
        }
        config.multicast().ifPresent(multicast -> {
            out.append("multicast:\n");
            line(out, "  ", GroupKeys.MULTICAST_ADDRESS, quoted(multicast.address()));
            line(out, "  ", GroupKeys.MULTICAST_PORT, multicast.port());
            multicast.interfaceName().ifPresent(name -> line(out, "  ", GroupKeys.MULTICAST_INTERFACE, quoted(name)));
        });
        limits(out, config.limits());
        return out.toString();
    }
}
