package org.ftqueue.ordering.raft.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationRuleTest {
    private final List<String> violations = new ArrayList<>();
    private final ConfigurationRule rule = new ConfigurationRule(violations::add);

    @ParameterizedTest
    @ValueSource(strings = {"n1 n2 n4", "n1 n2 n3.2", "n1", "n1 n2 n3 n4 n5"})
    void aChangeOfTwoNodesIsReported(String members) {
        rule.leads(2, 0, Set.of("n1", "n2", "n3"));

        rule.sends(List.of(joint(2, 1, "n1 n2 n3", members), PlayedPeers.configuration(2, 2, members)));

        assertThat(violations)
                .singleElement()
                .asString()
                .startsWith("its entry (t:2, i:1) changes more than one member");
    }

    @Test
    void twoChangesOfOneNodePassEachTimeTheyAreSent() {
        rule.leads(2, 0, Set.of("n1", "n2", "n3"));
        List<LogEntryProto> log = List.of(
                PlayedPeers.configuration(2, 1, "n1 n2 n3"),
                joint(2, 2, "n1 n2 n3", "n1 n2 n3 n4"),
                PlayedPeers.configuration(2, 3, "n1 n2 n3 n4"),
                joint(2, 4, "n1 n2 n3 n4", "n1 n2 n4"));

        rule.sends(log);
        rule.sends(log);

        assertThat(violations).isEmpty();
    }

    @Test
    void theSwapOfAnEarlierLeaderMayBeSentAndFinished() {
        rule.leads(2, 1, Set.of("n1", "n2", "n4"));

        rule.sends(List.of(
                PlayedPeers.configuration(1, 0, "n1 n2 n3"),
                joint(1, 1, "n1 n2 n3", "n1 n2 n4"),
                PlayedPeers.configuration(2, 2, "n1 n2 n4")));

        assertThat(violations).isEmpty();
    }

    private static LogEntryProto joint(long term, long index, String before, String after) {
        LogEntryProto.Builder entry = PlayedPeers.configuration(term, index, after).toBuilder();
        entry.getConfigurationEntryBuilder()
                .addAllOldPeers(PlayedPeers.configuration(term, index, before)
                        .getConfigurationEntry()
                        .getPeersList());
        return entry.build();
    }
}
