package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.ItemRig.JOBS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What becomes of an item at its last delivery when its worker loses access and so cannot give it back. */
class LockedOutWorkerTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final String ANNS_KEY = "0000000a";
    private static final AccessCommand REVOKE_CERTIFICATE =
            new AccessCommand.RevokeCertificate(new RevokedCertificate("5f3a", ""));

    private ItemRig cluster = withOneItem(Level.THIRD);

    private static ItemRig withOneItem(Level level) {
        ItemRig cluster = ItemRig.at(level).as("root");
        cluster.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        cluster.apply(new QueueCommand.Push(JOBS, List.of(Item.of("a"))));
        cluster.apply(new AccessCommand.Grant(new AccessGrant("root", Rights.parse("admin"), "*")));
        cluster.apply(new AccessCommand.Grant(new AccessGrant("ann", Rights.parse("take,push"), "*")));
        cluster.apply(new AccessCommand.Grant(new AccessGrant("ann", Rights.parse("take"), "jobs")));
        cluster.apply(key(ANNS_KEY, "ann", Duration.ZERO));
        cluster.apply(new AccessCommand.Enable());
        return cluster.after(SECOND);
    }

    private static AccessCommand key(String id, String name, Duration lifetime) {
        return new AccessCommand.AddKey(id, name, "c5".repeat(32), 0, lifetime.toMillis());
    }

    private void annTakes() {
        cluster.as("ann").apply(new QueueCommand.Take(List.of(JOBS), 1, LEASE.toMillis()));
        cluster.as("root").after(SECOND);
    }

    private List<String> afterTheLease() {
        return cluster.after(LEASE).states();
    }

    static Stream<AccessCommand> lockouts() {
        return Stream.of(
                new AccessCommand.RevokeKey(ANNS_KEY),
                key("0000000b", "ann", Duration.ofSeconds(5)),
                REVOKE_CERTIFICATE,
                new AccessCommand.Revoke("ann", Rights.parse("take"), Optional.of("*")));
    }

    @ParameterizedTest
    @MethodSource("lockouts")
    void theLeaseRunsOutUncountedAndTheNextOneCounts(AccessCommand lockout) throws IOException {
        annTakes();
        cluster.apply(lockout);
        cluster = ItemRig.restarted(cluster.rig.snapshot()).as("root");
        cluster.now = ItemRig.START.plusSeconds(2);
        assertThat(cluster.after(Duration.ofSeconds(28)).states()).containsExactly("a leased");

        assertThat(cluster.after(SECOND).states()).containsExactly("a ready");
        assertThat(cluster.item(ItemId.parse("1-0")).deliveries()).isZero();

        annTakes();
        assertThat(afterTheLease()).containsExactly("a dead");
    }

    @Test
    void theLossesOfOtherClientsAndOfOtherRightsExcuseNothing() {
        annTakes();
        cluster.apply(key("0000000b", "ben", SECOND));
        cluster.apply(key("0000000c", "ben", Duration.ZERO));
        cluster.apply(new AccessCommand.RevokeKey("0000000c"));
        cluster.apply(new AccessCommand.Revoke("ann", Rights.parse("push"), Optional.empty()));

        assertThat(afterTheLease()).containsExactly("a dead");
    }

    @Test
    void enablingAccessControlLocksOutWorkersThatHadNoName() {
        cluster.apply(new AccessCommand.Disable());
        annTakes();
        cluster.apply(new AccessCommand.Enable());

        assertThat(afterTheLease()).containsExactly("a ready");
    }

    @Test
    void aLockoutOutlastsMoreNamesThanAreKept() {
        annTakes();
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));
        long before = cluster.rig.host.access().heldBytes();
        for (int i = 0; i < 1_000; i++) {
            cluster.apply(key(ANNS_KEY, "client-" + i, Duration.ZERO));
            cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));
        }

        assertThat(cluster.rig.host.access().heldBytes()).isLessThan(before);
        assertThat(afterTheLease()).containsExactly("a ready");
    }

    @Test
    void aTakeThatWasInFlightWhenItsCertificateWasRevokedIsExcused() {
        cluster.apply(REVOKE_CERTIFICATE);
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));
        cluster.after(Duration.ofSeconds(10));
        annTakes();

        assertThat(afterTheLease()).containsExactly("a ready");
    }

    @Test
    void anExtensionAfterTheLossOfAKeyProvesAccess() throws IOException {
        annTakes();
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));
        cluster.after(SECOND).as("ann").apply(new QueueCommand.Extend(new Lease(1, 0, 1), LEASE.toMillis()));
        cluster = ItemRig.restarted(cluster.rig.snapshot()).as("root");

        assertThat(afterTheLease()).containsExactly("a dead");
    }

    @Test
    void keysThatRotateDuringEveryLeaseExcuseTenOfThem() throws IOException {
        for (int lease = 1; lease <= 11; lease++) {
            annTakes();
            cluster.apply(key("0000000b", "ann", Duration.ZERO));
            cluster.apply(new AccessCommand.RevokeKey("0000000b"));

            assertThat(afterTheLease()).containsExactly(lease <= 10 ? "a ready" : "a dead");
            cluster = ItemRig.restarted(cluster.rig.snapshot());
        }
    }

    @Test
    void aClockThatIsSetBackBetweenTheTakeAndTheLockoutCostsNoDelivery() {
        annTakes();
        cluster.now = cluster.now.minus(Duration.ofHours(2));
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));

        assertThat(afterTheLease()).containsExactly("a ready");
    }

    @Test
    void aTimeOfDayThatStandsStillExcusesNoLaterLease() {
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));
        cluster.now = cluster.now.minus(Duration.ofMinutes(50));
        cluster.after(SECOND);
        annTakes();

        assertThat(afterTheLease()).containsExactly("a dead");
    }

    @Test
    void aRevocationUnderAClockThatWasYearsAheadExcusesNoLaterLease() {
        cluster.now = cluster.now.plus(Duration.ofDays(3_650));
        cluster.apply(REVOKE_CERTIFICATE);
        cluster.now = ItemRig.START;
        cluster.deliver();
        cluster.after(Duration.ofSeconds(11));
        annTakes();

        assertThat(afterTheLease()).containsExactly("a dead");
    }

    @Test
    void aLeaseFromBeforeLevelThreeIsExcusedToo() {
        cluster = withOneItem(Level.SECOND);
        annTakes();
        cluster.deliver(Rig.raiseLevel(Level.THIRD));
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));

        assertThat(afterTheLease()).containsExactly("a ready");
    }

    @Test
    void atLevelTwoTheDeliveryCountsAsOnReleasedReplicas() {
        cluster = withOneItem(Level.SECOND);
        annTakes();
        cluster.apply(new AccessCommand.RevokeKey(ANNS_KEY));
        cluster.after(LEASE).deliver(Rig.raiseLevel(Level.THIRD));

        assertThat(cluster.states()).containsExactly("a dead");
    }
}
