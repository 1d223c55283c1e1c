package org.ftqueue.edge.sqs.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Optional;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;

class JobAnswersTest {
    private static int statusOfPush(Outcome outcome, boolean keyed) {
        return catchThrowableOfType(JsonError.class, () -> JobAnswers.pushed(outcome, keyed, Optional.empty()))
                .response(false)
                .status();
    }

    @Test
    void onlyAPushThatIsSafeToRepeatGets503() {
        assertThat(statusOfPush(new Outcome.Unknown("timeout"), true)).isEqualTo(503);
        assertThat(statusOfPush(new Outcome.Unknown("timeout"), false)).isEqualTo(504);
        assertThat(statusOfPush(Outcome.rejected(Reason.NO_LEADER, "electing"), false))
                .isEqualTo(503);
        assertThat(statusOfPush(Outcome.rejected(Reason.NO_SPACE, "disk"), true))
                .isEqualTo(429);
        assertThat(statusOfPush(Outcome.rejected(Reason.NOT_YET, "level 6"), true))
                .isEqualTo(501);
    }
}
