package org.ftqueue.lab.sequencer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.Overrides;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupConfigFileTest {
    private static final String GOOD = """
            group: demo
            datagramBytes: 60_000
            strict: true
            members:
              - {id: 1, host: 10.0.0.2, bind: 0.0.0.0, port: 7601}
              - {id: 0, host: 10.0.0.1, port: 7601}
            multicast: {address: 239.1.2.3, port: 7600, interface: eth0}
            limits:
              maxQueues: 7
              maxItemsPerQueue: 8
              maxBytesPerQueue: 9
            """;

    private static final GroupConfig RECORDS = new GroupConfig(
            "demo",
            List.of(new MemberConfig(0, "10.0.0.1", 7601), new MemberConfig(1, "10.0.0.2", "0.0.0.0", 7601)),
            60_000,
            true,
            Optional.of(new MulticastConfig("239.1.2.3", 7600, Optional.of("eth0"))),
            new QueueLimits(7, 8, 9));

    private static EffectiveGroup parse(String yaml, String... flags) {
        return GroupConfigFile.parse("group.yaml", yaml, new Overrides(List.of(flags), Map.of()));
    }

    private static List<String> mistakes(String yaml, String... flags) {
        ConfigException thrown = catchThrowableOfType(ConfigException.class, () -> parse(yaml, flags));
        assertThat(thrown).as("mistakes in%n%s", yaml).isNotNull();
        return thrown.mistakes();
    }

    @Test
    void aFileIsItsRecords() {
        assertThat(parse(GOOD).config()).isEqualTo(RECORDS);
    }

    @Test
    void whatIsLeftOutHolds() {
        GroupConfig config = parse("group: g\nmembers: [{id: 0, port: 9000}]\n").config();
        assertThat(config).isEqualTo(GroupConfig.of("g", List.of(new MemberConfig(0, "127.0.0.1", 9000))));
        assertThat(config.address()).isEqualTo("udp://127.0.0.1:9000");
    }

    @Test
    void whatIsWrittenReadsTheSameAgain() {
        assertThat(parse(GroupConfigFile.write(RECORDS)).config()).isEqualTo(RECORDS);
    }

    @Test
    void theExampleHasEveryKeyAndIsGood() {
        String example = GroupExample.of(3);
        assertThat(parse(example).config().members()).hasSize(3);
        assertThat(GroupKeys.FILE.keys()).allSatisfy(key -> assertThat(example).contains(key.name() + ": "));
        String uncommented = example.replaceAll("(?m)^( *)#(\\w)", "$1$2");
        assertThat(parse(uncommented).config().multicast()).isPresent();
    }

    @Test
    void theShippedFileIsGood() {
        GroupConfig shipped = GroupConfigFile.read(Path.of("../../conf/sequencer-3.yaml"));
        assertThat(shipped.ids()).containsExactly(0, 1, 2);
        assertThat(GroupConfigFile.describesGroup(Path.of("../../conf/sequencer-3.yaml")))
                .isTrue();
        assertThat(GroupConfigFile.describesGroup(Path.of("../../conf/raft-3.yaml")))
                .isFalse();
    }

    /** Each member may listen elsewhere on its own machine; in nothing else may files differ. */
    @Test
    void membersAgreeOnEverythingButWhereTheyListen() {
        String elsewhere = GOOD.replace("bind: 0.0.0.0", "bind: 127.0.0.1");
        assertThat(parse(elsewhere).config().agreed()).isEqualTo(RECORDS.agreed());
        for (String flag : List.of(
                "group=other",
                "datagramBytes=1400",
                "strict=false",
                "members.1.host=10.0.0.3",
                "members.0.port=1",
                "multicast.port=1",
                "limits.maxQueues=1")) {
            assertThat(parse(GOOD, flag).config().agreed()).as(flag).isNotEqualTo(RECORDS.agreed());
        }
    }

    @Test
    void everyMistakeIsToldAtOnce() {
        assertThat(mistakes("""
                gruop: demo
                datagramBytes: 100
                members:
                  - {id: 0, host: 127.0.0.1:7, port: 7601}
                  - {id: 2, port: 7602}
                  - {id: 2, port: 7603}
                  - {id: 1, prot: 7604}
                multicast: {port: 7600}
                """))
                .containsExactly(
                        "group.yaml:1: unknown key 'gruop'; did you mean 'group'?",
                        "group.yaml:1: key 'group' is missing",
                        "group.yaml:2: 'datagramBytes' must be a number from 512 to 60000, not '100'",
                        "group.yaml:4: 'members.0.host' must be a host name or IP address that others can reach,"
                                + " without a port, not '127.0.0.1:7'",
                        "group.yaml:6: member 2 is listed twice",
                        "group.yaml:7: unknown key 'members[3].prot'; did you mean 'port'?",
                        "group.yaml:7: key 'members.1.port' is missing",
                        "group.yaml:8: 'multicast.port' also needs 'multicast.address'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {id: 1, port: 1}                                     | 'members.1.id' cannot be 1: the id of the only member is 0, and member 0 is missing
            {id: 0, port: 1}, {id: 3, port: 2}, {id: 2, port: 3} | 'members.3.id' cannot be 3: the ids of 3 members are 0 to 2, and member 1 is missing
            {id: n1, port: 1}                                    | 'members[0].id' must be a member id: 0, 1, 2 and so on, not 'n1'
            {id: 0, port: 1}, {id: 1, port: 1}                   | 'members.1.port' gives 127.0.0.1:1, which is already used by member 0
            """)
    void idsHaveNoGapsAndAddressesNoTwins(String members, String mistake) {
        assertThat(mistakes("group: g\nmembers: [" + members + "]\n")).containsExactly("group.yaml:2: " + mistake);
    }

    @ParameterizedTest
    @ValueSource(strings = {"223.255.255.255", "240.0.0.1", "239.1.2", "239.1.2.256", "127.0.0.1", "fe80::1", "host"})
    void onlyAMulticastAddressIsOne(String address) {
        assertThat(mistakes(GOOD, "multicast.address=" + address))
                .containsExactly("--set multicast.address: must be an IP address from 224.0.0.0 to 239.255.255.255, or"
                        + " one that begins with ff, not '" + address + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"224.0.0.1", "239.255.255.255", "ff02::1", "FF15::7:1"})
    void multicastAddressesAreTaken(String address) {
        assertThat(parse(GOOD, "multicast.address=" + address).config().multicast())
                .hasValueSatisfying(multicast -> assertThat(multicast.address()).isEqualTo(address));
    }

    @Test
    void flagsAndVariablesWin() {
        Overrides overrides = new Overrides(
                List.of("members.0.port=9000"),
                Map.of("FTQ_MEMBERS_0_HOST", "10.0.0.9", "FTQ_MEMBERS_0_PORT", "1", "FTQ_RAFT_X", "y"));
        GroupConfig config =
                GroupConfigFile.parse("group.yaml", GOOD, overrides).config();
        assertThat(config.members().get(0)).isEqualTo(new MemberConfig(0, "10.0.0.9", 9000));
        assertThat(mistakes(GOOD, "members.2.port=1"))
                .singleElement()
                .asString()
                .startsWith("--set members.2.port: unknown key");
        assertThat(GroupConfigFile.isVariable("FTQ_MEMBERS_0_HOST")).isTrue();
        assertThat(GroupConfigFile.isVariable("FTQ_STRICT")).isTrue();
        assertThat(GroupConfigFile.isVariable("FTQ_CONNECT")).isFalse();
    }

    @Test
    void whatIsAllowedAndProbablyNotMeantIsAWarning() {
        assertThat(parse(GOOD).warnings())
                .containsExactly(
                        "member 0, member 1 would listen beyond the machine; 'sequencer start' needs --insecure for"
                                + " that",
                        "group.yaml:2: 'datagramBytes' is 60000; networks fragment datagrams above 1452 bytes, and"
                                + " one lost fragment loses the whole datagram");
        assertThat(parse(GOOD, "members.0.host=127.0.0.1", "datagramBytes=1400").warnings())
                .first()
                .isEqualTo("members on other machines cannot reach the loopback address of member 0");
        assertThat(parse("group: g\ndatagramBytes: 60000\nmembers: [{id: 0, port: 9000}]\n")
                        .warnings())
                .isEmpty();
    }

    @Test
    void aGroupWithoutAMemberIsNone() {
        assertThatThrownBy(() -> GroupConfig.of("g", List.of())).hasMessage("1 to 64 members make a group, not 0");
        assertThatThrownBy(() -> GroupConfig.of("g", List.of(new MemberConfig(1, "h", 1))))
                .hasMessage("member 0 is missing");
    }
}
