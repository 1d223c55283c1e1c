package org.ftqueue.statemachine;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.ftqueue.statemachine.ItemRig.JOBS;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.queue.EndingJobs;
import org.junit.jupiter.api.Test;

/** Which times an outage counts for. An outage is a step of the time of day without replicated time. */
class OutagesTest {
    private static final String KEY = "00000001";

    private ItemRig items = ItemRig.at(Level.NEWEST);

    private static PushOptions delay(Duration time) {
        return PushOptions.NONE.delayedBy(time.toMillis());
    }

    private static PushOptions ttl(Duration time) {
        return PushOptions.NONE.expiringAfter(time.toMillis());
    }

    private void outage(Duration time) {
        items.now = items.now.plus(time);
        items.deliver();
    }

    /** Writes what a leader does whose clock was set. */
    private void setClock(Duration step) {
        Instant corrected = items.now.plus(step);
        items.now = Instant.EPOCH;
        items.deliver();
        items.now = corrected;
        items.deliver();
    }

    private void addKey(Duration lifetime) {
        items.apply(new AccessCommand.AddKey(KEY, "ann", "ab".repeat(32), 5, lifetime.toMillis()));
    }

    private boolean keyIsValid() {
        return items.rig.host.keyRefusal(Position.NONE, Optional.of(Identity.withKey("ann", KEY))) == null;
    }

    private void restart() throws IOException {
        Instant now = items.now;
        items = ItemRig.restarted(items.rig.snapshot());
        items.now = now;
    }

    @Test
    void itCountsForDelaysTimesToLiveAndKeysButNotForLeasesAndRetries() throws IOException {
        items.push(PushOptions.NONE, "leased", "retried");
        items.take(JOBS);
        items.apply(new QueueCommand.Release(items.take(JOBS).lease(), 60_000));
        ItemId delayed = items.push(delay(ofHours(1)), "delayed").get(0);
        ItemId expiring = items.push(ttl(ofHours(1)), "expiring").get(0);
        addKey(ofHours(1));

        outage(ofHours(1).minusMillis(2));
        restart();
        assertThat(items.item(delayed).dueAt()).contains(ItemRig.START.plus(ofHours(1)));
        assertThat(items.item(expiring).expiresAt()).contains(ItemRig.START.plus(ofHours(1)));
        assertThat(keyIsValid()).isTrue();
        assertThat(items.rig.host.nextDueNanos() - items.rig.host.stampNanos()).isEqualTo(2_000_000);

        outage(ofMillis(2));
        assertThat(items.states())
                .containsExactly("leased leased", "retried delayed", "delayed ready", "expiring dead");
        assertThat(keyIsValid()).isFalse();
    }

    @Test
    void aTimeToLiveBeginsWhenTheDelayOrDateEndsWithinAnOutage() {
        outage(ofDays(3));
        PushOptions dated = PushOptions.NONE.at(items.now.plus(ofHours(1)));
        items.push(delay(ofHours(1)).expiringAfter(ofHours(1).toMillis()), "short");
        items.push(dated.expiringAfter(ofHours(1).toMillis()), "dated short");
        items.push(delay(ofHours(1)).expiringAfter(ofHours(3).toMillis()), "long");
        items.push(dated.expiringAfter(ofHours(3).toMillis()), "dated long");

        outage(ofHours(3));
        items.after(ofHours(1).minusMillis(1));
        assertThat(items.states()).containsExactly("long ready", "dated long ready", "short dead", "dated short dead");
        items.after(ofMillis(1));
        assertThat(items.states()).allMatch(state -> state.endsWith("dead"));
    }

    @Test
    void itCountsForATimeToLiveThatAnUncountedDeliveryHasSuspended() {
        items.push(ttl(ofHours(1)), "x");
        GiveBack back = new GiveBack(items.take(JOBS).lease(), GiveBack.How.UNCOUNTED, 0, "");
        outage(ofHours(1));
        assertThat(items.states()).containsExactly("x leased");
        items.apply(back);
        assertThat(items.states()).containsExactly("x dead");
    }

    @Test
    void settingTheClockEndsNothingAndLaterOutagesCount() {
        items.push(delay(ofHours(1)), "delayed");
        items.push(ttl(ofHours(1)), "expiring");
        addKey(ofHours(1));

        setClock(ofDays(400));
        setClock(ofDays(-800));
        outage(ofMinutes(59));
        assertThat(items.states()).containsExactly("delayed delayed", "expiring ready");
        assertThat(keyIsValid()).isTrue();

        outage(ofMinutes(1));
        assertThat(items.states()).containsExactly("delayed ready", "expiring dead");
    }

    @Test
    void leadersWhoseClocksDifferAddThatDifferenceOnlyOnce() {
        items.push(delay(ofMinutes(1)), "x");
        for (int i = 0; i < 100; i++) {
            outage(ofMillis(1_500));
            outage(ofMillis(-1_500));
        }
        assertThat(items.after(ofMillis(58_499)).states()).containsExactly("x delayed");
        assertThat(items.after(ofMillis(1)).states()).containsExactly("x ready");
    }

    @Test
    void theReturnOfAClockThatStartedBehindIsNoOutage() throws IOException {
        outage(ofDays(-10_000));
        items.push(delay(ofHours(2)), "x");
        items.after(ofHours(1)).deliver();
        restart();
        outage(ofDays(10_000));
        assertThat(items.states()).containsExactly("x delayed");
    }

    @Test
    void aClockThatStaysBehindForADayMeasuresOutagesAgain() {
        outage(ofDays(-1_000));
        items.after(ofDays(1)).push(delay(ofHours(1)), "x");
        outage(ofHours(1));
        assertThat(items.states()).containsExactly("x ready");
    }

    @Test
    void fromTheRaiseOnItCountsForEarlierTimesToLiveAndKeysButNotForEarlierDelays() {
        items = ItemRig.at(Level.EIGHTH);
        items.push(delay(ofHours(1)).expiringAfter(ofMinutes(10).toMillis()), "delayed");
        items.push(ttl(ofHours(1)), "expiring");
        addKey(ofHours(1));
        outage(ofDays(1));
        items.deliver(Rig.raiseLevel(Level.NINTH));
        outage(ofMinutes(59));
        assertThat(items.states()).containsExactly("delayed delayed", "expiring ready");
        assertThat(keyIsValid()).isTrue();

        outage(ofDays(1));
        assertThat(keyIsValid()).isFalse();
        assertThat(items.after(ofMinutes(69)).states()).containsExactly("delayed ready", "expiring dead");
        assertThat(items.after(ofMinutes(1)).states()).containsExactly("expiring dead", "delayed dead");
    }

    @Test
    void theAgeOfABackupCountsAndItsExpiredJobsAreKeptAsDeadLetters() throws IOException {
        items.push(delay(ofHours(1)), "delayed");
        items.push(ttl(ofHours(1)), "expired");
        items.push(ttl(ofDays(3)), "alive");
        items = ItemRig.restored(items.rig.snapshot());
        items.rig.queues.restored().pauseAll();
        items.now = items.now.plus(ofDays(1));

        assertThat(items.rig.queues.restored().outageUntil(items.now)).isEqualTo(ofDays(1));
        assertThat(items.rig.queues.restored().endingJobs(items.now))
                .map(EndingJobs::fate, EndingJobs::count, EndingJobs::firstAfter)
                .containsExactly(tuple(EndingJobs.Fate.EXPIRED, 2L, Duration.ZERO));
        assertThat(items.states()).containsExactly("delayed ready", "alive ready", "expired dead");
    }
}
