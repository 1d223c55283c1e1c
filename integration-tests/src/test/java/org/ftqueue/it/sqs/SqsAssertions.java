package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** Assertions that the tests of the SQS port share. */
final class SqsAssertions {
    /** The beginning of the older error codes. */
    static final String LEGACY = "AWS.SimpleQueueService.";

    private SqsAssertions() {}

    /** Checks both names of an error: the SDK chooses the class by its type, and programs compare its code. */
    static void assertError(Class<? extends SqsException> type, String code, ThrowingCallable call) {
        assertThatThrownBy(call).isExactlyInstanceOf(type).isInstanceOfSatisfying(SqsException.class, error -> {
            assertThat(error.awsErrorDetails().errorCode())
                    .as(error.getMessage())
                    .isEqualTo(code);
            assertThat(error.awsErrorDetails().errorMessage()).isNotBlank();
            assertThat(error.statusCode()).isBetween(400, 404);
            assertThat(error.requestId()).isNotBlank();
        });
    }

    static void assertInvalidParameter(ThrowingCallable call) {
        assertError(SqsException.class, "InvalidParameterValue", call);
    }

    static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50));
    }
}
