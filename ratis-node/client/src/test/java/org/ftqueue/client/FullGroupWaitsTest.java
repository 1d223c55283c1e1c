package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionHints;
import org.junit.jupiter.api.Test;

/** What {@code worker-scenarios.txt} cannot show with one item. Python's {@code test_groups.py} has the same cases. */
class FullGroupWaitsTest {
    private static final Optional<Label> ANN = Optional.of(Label.of("ann"));
    private static final Outcome.Rejected FULL =
            (Outcome.Rejected) Outcome.rejected(Reason.NO_SPACE, "full" + RejectionHints.LARGEST_GROUP + "'ann'");

    @Test
    void aTenantThatIsKnownToBeFullWaitsOnlyWhileNoOtherSucceeds() {
        FullGroups groups = new FullGroups();
        assertThat(groups.endsTheWait(ANN, FULL, 1_500, 0)).isTrue();
        assertThat(groups.endsTheWait(ANN, FULL, 0, 0)).isFalse();
        groups.succeeded(Optional.empty());
        assertThat(groups.endsTheWait(ANN, FULL, 5_000, 60_000))
                .as("a long job")
                .isFalse();
        assertThat(groups.endsTheWait(ANN, FULL, 0, 0)).isTrue();
        groups.succeeded(ANN);
        assertThat(groups.endsTheWait(ANN, FULL, 0, 0)).isFalse();
    }
}
