package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One seed for each fault that only long runs have found. A change to what {@link Conditions} draws needs new seeds here. */
@Slow
class FoundFaultsTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "960883964450, SQS tokens alone do not fill a small heap",
        "646049894050, pops among groups get more than is loaded ahead",
        "831121813399, failures are not written again if that takes more heap",
        "948608824207, a search stops while its items still fit the disk",
        "909815692875, a take that waits while retries become due loads only what it lacks",
        "599496257106, dead letters stay in the index where that takes less heap",
        "350750533945, what a search has passed goes to disk while requests wait",
        "297844793838, failures go to disk while workers keep the memory for items full",
        "351121153603, short searches leave the reserve of the heap to small queues",
        "678186605057, items behind leases are not loaded long before their turn",
        "182495410541, the model knows that the leader has stopped a search"
    })
    void theSeedPasses(long seed, String claim) {
        assertThat(Run.of(seed, Tenants.NONE).complete().violations()).as(claim).isEmpty();
    }
}
