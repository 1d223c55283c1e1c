package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.Tier.seed;
import static org.ftqueue.Tier.sized;

import org.ftqueue.NeedsRoot;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.it.fault.Victim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One fault after the other under clients of queues and chat: the main kinds once, briefly, or with {@code -Pfull} all three times. With
 * {@code -Dftq.faults=hold-thread,torn-write} it runs each of the named kinds once. Kinds that need root are left out without it.
 */
@Alone
class FaultsIT {
    private static final String KINDS = System.getProperty("ftq.faults", "");

    /** Some of each family: processes, disks, chunks, pauses and links. */
    private static final String MAIN_KINDS = "kill-leader,torn-write,hang-disk,kill-on-full-disk,stall-disk,lose-disk,"
            + "flip-chunks,delete-chunks,pause-leader,isolate-leader,one-way,reset-connections,lost-answers,"
            + "hand-over,long-absence";

    @Test
    void everyGuaranteeHoldsThroughEveryFault() throws Exception {
        FaultsLauncher.Ended ended =
                new FaultsLauncher("every-fault-" + System.nanoTime()).with(sized(20, 60), arguments());
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
        if (KINDS.isEmpty()) {
            // These claims are made only if the load did such things; a run of one fault may be too short for that.
            assertThat(ended.output())
                    .contains(
                            "No deleted item",
                            "Each retried dead letter",
                            "No paused queue",
                            "No id was given twice",
                            "While a majority was healthy",
                            "Each /readyz");
        }
        if (System.getProperty("user.name").equals("root")) {
            assertThat(ended.output()).doesNotContain("left out");
        }
    }

    /** The kinds after which nodes and clients shake hands again, or a new member is admitted. */
    @Test
    @Tag("full")
    void everyGuaranteeHoldsOverTlsWithAnIntermediateCa() throws Exception {
        String kinds = "kill-leader,kill-all,lose-disk,isolate-leader,reset-connections,long-absence";
        FaultsLauncher.Ended ended = new FaultsLauncher("intermediate-ca-" + System.nanoTime())
                .with(20, "run", "--users", "6", "--brief", "--intermediate-ca", "--kinds", kinds);
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    @Test
    @Tag("full")
    void everyGuaranteeHoldsThroughGrpcOverTls() throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("grpc-" + System.nanoTime())
                .with(20, "run", "--users", "6", "--brief", "--transport", "grpc", "--tls");
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    /** Without chunks, neither a candidate nor a joining node has a write of items whose failure would halt it. */
    @Test
    @NeedsRoot
    @Tag("full")
    void everyGuaranteeHoldsThroughGrpcWhenTheDiskOfACandidateOrAJoiningNodeFails() throws Exception {
        String kinds = "hang-disk:candidate,fail-disk:candidate,fail-disk:joining";
        FaultsLauncher.Ended ended = new FaultsLauncher("grpc-joining-" + System.nanoTime())
                .with(
                        20,
                        "run",
                        "--users",
                        "6",
                        "--brief",
                        "--transport",
                        "grpc",
                        "--tls",
                        "--items-in-heap",
                        "--kinds",
                        kinds);
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    @NeedsRoot
    @Tag("full")
    void everyGuaranteeHoldsThroughEachDiskFaultOf(Victim victim) throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher(victim + "-" + System.nanoTime())
                .with(
                        20,
                        "run",
                        "--users",
                        "6",
                        "--brief",
                        "--victims",
                        victim.toString(),
                        "--seed",
                        Long.toString(seed()));
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    private static String[] arguments() {
        if (!KINDS.isEmpty()) {
            return new String[] {"run", "--users", "6", "--brief", "--kinds", KINDS};
        }
        return sized(new String[] {"run", "--users", "6", "--brief", "--kinds", MAIN_KINDS}, new String[] {
            "run", "--faults", Integer.toString(3 * FaultKind.values().length)
        });
    }
}
