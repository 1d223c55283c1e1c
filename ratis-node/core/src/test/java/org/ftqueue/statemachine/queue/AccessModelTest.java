package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;

/**
 * Random clients under changing rights, against a machine that asks for none and is given only what the clients may do, by a
 * list of grants that is searched from end to end.
 */
@Slow
class AccessModelTest {
    /** Few seeds meet the rarest cases, so random seeds must be many. */
    private static final int SEEDS = Tier.sized(40, 200);

    @Test
    void onlyWhatWasGrantedHappens() throws IOException {
        Set<String> seen = new TreeSet<>();
        long[] seeds = Tier.seeds(SEEDS);
        for (long each : seeds) {
            new AccessRun(each).run(seen);
        }
        assertThat(seen)
                .as("from seed %s", seeds[0])
                .contains("Push", "Push denied", "Take", "Take denied", "Transaction", "Transaction denied")
                .contains("Create", "Create denied", "Acknowledge denied", "Move denied", "SetOptions denied")
                .contains("SetLimits", "SetLimits denied", "Id", "Id denied", "Top", "Top denied", "Size denied")
                .contains("Items", "Items denied", "DeleteItems", "DeleteItems denied", "RetryItems denied")
                .contains("GiveBack denied", "Pause denied", "Resume denied", "ForgetKey denied", "Configure denied")
                .contains("AddSchedule", "AddSchedule denied", "RemoveSchedule", "RemoveSchedule denied")
                .contains("PauseSchedule", "PauseSchedule denied", "ResumeSchedule", "ResumeSchedule denied")
                .contains(
                        "OpenBatch denied",
                        "CloseBatch denied",
                        "CloseBatchAlways denied",
                        "RemoveBatch denied",
                        "ShowBatch denied")
                .contains("member denied", "follow-up", "follow-up denied", "follow-up allowed again")
                .contains("SetGroup denied", "UnsetGroup denied", "ListGroups", "ListGroups denied")
                .contains("AcknowledgeWith denied", "Status", "Status denied")
                .contains("Checkpoint", "Checkpoint denied", "Cancel", "Cancel denied", "RetryFromStart denied")
                .contains("RememberedPush", "RememberedPush denied", "AcknowledgeAndKeep denied")
                .contains("Repair", "Repair denied")
                .contains("Enable", "Enable NO_ADMIN", "Enable denied", "Grant", "Grant denied")
                .contains("Revoke", "Revoke NO_SUCH_GRANT", "Revoke NO_ADMIN", "Disable")
                .contains("holder once locked out", "holder never locked out");
    }
}
