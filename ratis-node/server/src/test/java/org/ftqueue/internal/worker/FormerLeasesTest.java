package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuedItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker sends no lease to a cluster that has replaced the one of its take. Here that lease would match, as after a restore it can. */
class FormerLeasesTest extends WorkerFixture {
    private void replaceCluster() {
        client.dispatcher().session().clusterReplaced();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "15, false"})
    void itIsNeitherAcknowledgedNorGivenBackNorExtended(int seconds, boolean fails) {
        push("a");
        work(JOBS.withLease(Duration.ofSeconds(30)), seconds * SECOND, item -> {
            if (fails) {
                throw new IllegalStateException("fails");
            }
        });
        cluster.pass(SECOND);
        replaceCluster();
        cluster.pass(12 * SECOND);

        assertThat(heard).containsExactly("lost a");
        assertThat(items()).extracting(QueuedItem::state).containsExactly(ItemState.LEASED);
    }

    @Test
    void aQueuedAcknowledgementIsDroppedAndLaterLeasesWork() {
        push("a", "b");
        work(JOBS, SECOND, this::note);
        cluster.pass(SECOND / 2);
        // The acknowledgement has to wait for a new session.
        client.dispatcher().session().leave();
        while (!client.dispatcher().session().hasUnsent() && heard.isEmpty()) {
            cluster.pass(1);
        }
        replaceCluster();
        cluster.pass(5 * SECOND);

        assertThat(heard).containsExactly("lost a", "done b");
    }
}
