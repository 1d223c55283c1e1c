package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.ftqueue.api.Label;
import org.junit.jupiter.api.Test;

/** What {@code worker-scenarios.txt} cannot show with one item. Python's {@code test_groups.py} has the same cases. */
class FullGroupWaitsTest {
    private static final Optional<Label> ANN = Optional.of(Label.of("ann"));

    @Test
    void aTenantThatIsKnownToBeFullWaitsOnlyWhileNoOtherSucceeds() {
        FullGroups groups = new FullGroups();
        groups.wentBack(ANN);
        assertThat(groups.holdsUpOthers(ANN)).isFalse();
        groups.succeeded(Optional.empty());
        assertThat(groups.holdsUpOthers(ANN)).isTrue();
        groups.succeeded(ANN);
        assertThat(groups.holdsUpOthers(ANN)).isFalse();
    }
}
