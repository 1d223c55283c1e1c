package org.ftqueue.lab.sequencer.config;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.ConfigRecords;
import org.ftqueue.config.Settings;

/** Makes a group's records of settings, and finds what is wrong between them. */
final class GroupRecords {
    private final Settings settings;

    GroupRecords(Settings settings) {
        this.settings = settings;
    }

    /** @throws ConfigException with every mistake, those found before included */
    EffectiveGroup make() {
        Optional<String> name = settings.read(GroupKeys.GROUP, "");
        int datagramBytes = settings.read(GroupKeys.DATAGRAM_BYTES);
        boolean strict = settings.read(GroupKeys.STRICT);
        List<MemberConfig> members = GroupKeys.MEMBERS.read(settings, MemberConfig::new);
        Optional<MulticastConfig> multicast = multicast();
        QueueLimits limits = ConfigRecords.limits(settings, GroupKeys.MAX_ITEMS, GroupKeys.MAX_BYTES);
        settings.errors().throwIfAny();

        GroupConfig config = new GroupConfig(name.orElseThrow(), members, datagramBytes, strict, multicast, limits);
        return new EffectiveGroup(config, settings.effective());
    }

    private Optional<MulticastConfig> multicast() {
        Optional<String> address = settings.read(GroupKeys.MULTICAST_ADDRESS, "");
        Optional<Integer> port = settings.read(GroupKeys.MULTICAST_PORT, "");
        Optional<String> interfaceName = settings.read(GroupKeys.MULTICAST_INTERFACE, "");
        if (settings.given(GroupKeys.MULTICAST_ADDRESS.path()).isEmpty()) {
            settings.reject(GroupKeys.MULTICAST_PORT.path(), "also needs 'multicast.address'");
            settings.reject(GroupKeys.MULTICAST_INTERFACE.path(), "also needs 'multicast.address'");
        } else if (address.isPresent()
                && settings.given(GroupKeys.MULTICAST_PORT.path()).isEmpty()) {
            settings.reject(GroupKeys.MULTICAST_ADDRESS.path(), "also needs 'multicast.port'");
        }
        return address.isPresent() && port.isPresent()
                ? Optional.of(new MulticastConfig(address.get(), port.get(), interfaceName))
                : Optional.empty();
    }
}
