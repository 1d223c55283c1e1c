package org.ftqueue.ordering.raft.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidateRuleTest {
    private final List<String> violations = new ArrayList<>();
    private final CandidateRule rule = new CandidateRule(violations::add);

    @ParameterizedTest
    @CsvSource({
        "n1, '', '', true",
        "n1 n2 n3, '', n3, true",
        "n1 n2, n1, '', true",
        "n1 n2 n3 n4, n1 n2 n3, n2 n4, true",
        "n1 n2 n3, '', '', false",
        "n1 n2 n3, '', n4, false",
        "n1 n2 n3 n4, '', n2, false",
        "n1, n1 n2, '', false",
        "n1 n2 n4, n1 n2 n3, n4, false"
    })
    void aLeaderNeedsAMajorityOfEachHalfInItsOwnTerm(String members, String oldMembers, String voters, boolean won) {
        ids("n2 n3 n4").forEach(voter -> rule.received(1, voter));
        ids(voters).forEach(voter -> rule.received(2, voter));

        rule.leads(2, "n1", ids(members), ids(oldMembers));

        assertThat(violations).hasSize(won ? 0 : 1);
    }

    @Test
    void aNodeVotesOnceInATerm() {
        rule.granted(1, "n2");
        rule.granted(1, "n2");
        rule.granted(1, "n3");
        rule.granted(2, "n2");
        rule.received(2, "n3");
        rule.leads(2, "n1", ids("n1 n2 n3"), Set.of());

        assertThat(violations).containsExactly("it voted for [n2, n3] in term 1", "it voted for [n1, n2] in term 2");
    }

    @Test
    void aLeaderWritesAndSendsOnlyInItsTerm() {
        rule.leads(2, "n1", ids("n1"), Set.of());
        rule.sends(2, List.of(PlayedPeers.entry(1, 0), PlayedPeers.entry(2, 1)));
        rule.sends(2, List.of(PlayedPeers.entry(3, 2)));
        rule.sends(3, List.of());

        assertThat(violations)
                .containsExactly(
                        "it won term 2, and wrote entry (t:3, i:2)",
                        "it sends as the leader of term 3, which it has not won");
    }

    private static Set<String> ids(String names) {
        return names.isEmpty() ? Set.of() : Set.of(names.split(" "));
    }
}
