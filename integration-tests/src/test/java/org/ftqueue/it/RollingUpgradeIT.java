package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.Tier;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.upgrade.Upgrade;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the release before this version, upgraded node by node while it works, also for programs with that release's libraries. */
@Alone
@Tag("release")
@Tag("data")
class RollingUpgradeIT {
    @Test
    void clientsAreToldTheTruthThroughAnUpgradeAndBack() throws Exception {
        assertThat(Upgrade.run(Tier.seed(), System.out::println))
                .allSatisfy(judgement ->
                        assertThat(judgement.verdict()).as(judgement.claim()).isEqualTo(new Verdict.Passed()));
    }
}
