package org.ftqueue.lab.sequencer.config;

import static org.ftqueue.config.ConfigKey.follows;
import static org.ftqueue.config.ConfigKey.otherwise;
import static org.ftqueue.config.ConfigKey.required;

import java.util.List;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ConfigKey;
import org.ftqueue.config.ConfigKey.Section;
import org.ftqueue.config.ConfigKeys;
import org.ftqueue.config.ConfigSchema;
import org.ftqueue.config.NumberedEntries;
import org.ftqueue.config.QueueLimit;
import org.ftqueue.config.ValueType;

/** The declaration of all keys of a sequencer group's file, as {@link ConfigKeys} is for a cluster's. */
public final class GroupKeys {

    static final ConfigKey<String> GROUP = required(
            Section.TOP,
            "group",
            ValueType.clusterName(),
            "The name of the group. Datagrams of another group are dropped.");
    static final ConfigKey<Integer> DATAGRAM_BYTES = otherwise(
            Section.TOP,
            "datagramBytes",
            ValueType.whole(GroupConfig.MIN_DATAGRAM_BYTES, GroupConfig.MAX_DATAGRAM_BYTES, "bytes"),
            GroupConfig.USUAL_DATAGRAM_BYTES,
            "The most that one UDP datagram carries. Above 1452 a network"
                    + " fragments datagrams, and one lost fragment loses the datagram; on loopback 60000 is faster.");
    static final ConfigKey<Boolean> STRICT = otherwise(
            Section.TOP,
            "strict",
            ValueType.truth(),
            false,
            "One message under each number, as in the textbook, instead of as many as are waiting.");

    static final ConfigKey<Integer> ID =
            required(Section.MEMBERS, "id", memberId(), "Which member this entry is: 0, 1, 2, … without a gap.");
    static final ConfigKey<String> HOST = otherwise(
            Section.MEMBERS,
            "host",
            ValueType.host(),
            "127.0.0.1",
            "The address that the other members and the clients send to.");
    static final ConfigKey<String> BIND = follows(
            Section.MEMBERS,
            "bind",
            ValueType.bind(),
            "host",
            "The address that the member listens on, if that is not host; 0.0.0.0 or :: means all of the machine's.");
    static final ConfigKey<Integer> PORT =
            required(Section.MEMBERS, "port", ValueType.port(), "The UDP port, for members and clients alike.");

    static final ConfigKey<String> MULTICAST_ADDRESS = follows(
            Section.MULTICAST,
            "address",
            ValueType.multicastAddress(),
            "none: each member is sent a copy of its own",
            "One address that reaches all members. It needs a network and an interface that carry multicast; each"
                    + " member is then sent to through it.");
    static final ConfigKey<Integer> MULTICAST_PORT = follows(
            Section.MULTICAST,
            "port",
            ValueType.port(),
            "required with address",
            "The UDP port of that address, the same on all machines.");
    static final ConfigKey<String> MULTICAST_INTERFACE = follows(
            Section.MULTICAST,
            "interface",
            ValueType.interfaceName(),
            "what the system chooses",
            "The network interface that it goes through, as the system calls it, such as eth0 or en0.");

    static final ConfigKey<QueueLimit> MAX_ITEMS =
            ConfigKeys.MAX_ITEMS.withDefault(new QueueLimit(QueueLimits.DEFAULT.maxItemsPerQueue()));
    static final ConfigKey<QueueLimit> MAX_BYTES =
            ConfigKeys.MAX_BYTES.withDefault(new QueueLimit(QueueLimits.DEFAULT.maxBytesPerQueue()));

    /** In the order of the file. */
    public static final ConfigSchema FILE = new ConfigSchema(
            List.of(
                    GROUP,
                    DATAGRAM_BYTES,
                    STRICT,
                    ID,
                    HOST,
                    BIND,
                    PORT,
                    MULTICAST_ADDRESS,
                    MULTICAST_PORT,
                    MULTICAST_INTERFACE,
                    ConfigKeys.MAX_QUEUES,
                    MAX_ITEMS,
                    MAX_BYTES),
            Section.MEMBERS,
            ID,
            "member");

    static final NumberedEntries MEMBERS = new NumberedEntries(FILE.entry(), 0, ID, HOST, BIND, PORT);

    private GroupKeys() {}

    private static ValueType<Integer> memberId() {
        ValueType<Integer> number = ValueType.whole(0, GroupConfig.MAX_MEMBERS - 1, "");
        return new ValueType<>("a member id: 0, 1, 2 and so on", "", number.parse());
    }
}
