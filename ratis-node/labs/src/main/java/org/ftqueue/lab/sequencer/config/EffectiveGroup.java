package org.ftqueue.lab.sequencer.config;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.config.ConfigWarnings;
import org.ftqueue.config.Loopback;
import org.ftqueue.config.Setting;

/**
 * A group's configuration in force and who said each of its values.
 *
 * @param settings one for each key of the group and of each member, in the order of the file
 */
public record EffectiveGroup(GroupConfig config, List<Setting> settings) {
    /** What an Ethernet frame has left for UDP under IPv6. */
    private static final int FRAME_BYTES = 1_452;

    public EffectiveGroup {
        settings = List.copyOf(settings);
    }

    /** What is allowed and probably not meant, a line each. */
    public List<String> warnings() {
        List<ConfigWarnings.Server> members = config.members().stream()
                .map(member -> new ConfigWarnings.Server("member " + member.id(), member.host(), member.bind()))
                .toList();
        List<String> warnings =
                new ArrayList<>(ConfigWarnings.ofAddresses(members, "members", "'sequencer start' needs --insecure"));
        if (config.datagramBytes() > FRAME_BYTES
                && !members.stream().map(ConfigWarnings.Server::host).allMatch(Loopback::is)) {
            String problem = "is " + config.datagramBytes() + "; networks fragment datagrams above " + FRAME_BYTES
                    + " bytes, and one lost fragment loses the whole datagram";
            settings.stream()
                    .filter(setting -> setting.path().equals(GroupKeys.DATAGRAM_BYTES.path()))
                    .forEach(setting -> warnings.add(setting.mistake(problem)));
        }
        return List.copyOf(warnings);
    }
}
