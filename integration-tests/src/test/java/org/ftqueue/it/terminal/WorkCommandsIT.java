package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Items taken, settled and pushed by hand, as scripts do it. Each test has queues of its own. */
class WorkCommandsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static FtqCommand.Ended run(String line) {
        return DESK.inProcess().run(line.split(" "));
    }

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    /** The first column of what 'take' prints. */
    private static List<String> leases(String line) {
        return done(line).lines().map(item -> item.split("\t")[0]).toList();
    }

    @Test
    void aLeaseOfAnotherQueueSettlesNothing() {
        done("queue create mine");
        done("queue create other");
        done("queue push mine item");
        String lease = leases("queue take mine").get(0);
        FtqCommand.Ended refused = run("queue ack other " + lease);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("lease " + lease + " is not of queue 'other'");
        done("queue ack mine " + lease);
    }

    @Test
    void aLostLeaseDoesNotKeepTheOthers() {
        done("queue create settled");
        done("queue push settled one two three");
        List<String> leases = leases("queue take settled --count 3");
        done("queue ack settled " + leases.get(1));
        FtqCommand.Ended ended = run("queue ack settled " + String.join(" ", leases));
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.err())
                .isEqualTo("ftq: of 3 leases, these were no longer valid: " + leases.get(1) + " (LEASE_LOST)\n");
        assertThat(done("queue show settled")).endsWith("\tsettled\t0\t0\t0\t0\t0\n");
    }

    @Test
    void manyLeasesAreSettledByOneRequest() {
        done("queue create together");
        done("queue push together" + " x".repeat(1_200));
        String ack = "queue ack together " + String.join(" ", leases("queue take together --count 1000"));
        // The first request of its session is also the last.
        assertThat(done(ack + " -o json")).containsPattern("\"settled\":1000,.*\"requestId\":\"[0-9-]+[.]1\"");
        assertThat(done("queue show together")).contains("\ttogether\t200\t0\t0\t0\t");

        List<String> rest = leases("queue take together --count 200");
        assertThat(done("queue reject together -o json " + String.join(" ", rest)))
                .contains("\"settled\":200", "{\"lease\":\"" + rest.get(199) + "\",\"deadLetters\":\"together.dead\"");
    }

    @Test
    void theFirstQueueWithAnItemIsServed() {
        done("queue create urgent");
        done("queue create usual");
        done("queue push usual a b");
        assertThat(done("queue pop urgent usual")).isEqualTo("a\n");
        done("queue push urgent c");
        assertThat(done("queue take urgent usual --wait")).endsWith("\tc\n");
        assertThat(done("queue take urgent usual --wait")).endsWith("\tb\n");
        assertThat(run("queue pop urgent usual").code()).isEqualTo(3);
    }

    @Test
    void aKeyIsStoredOnceAndTheSecondPushSaysSo() {
        done("queue create keyed");
        done("queue push keyed item --key k --for 1h");
        FtqCommand.Ended second = run("queue push keyed item --key k --for 1h -o json");
        assertThat(second.code()).isZero();
        assertThat(second.out()).contains("\"pushed\":0", "\"storedBefore\":true");
        assertThat(second.err()).contains("nothing was pushed");
        assertThat(done("queue size keyed")).isEqualTo("1\n");
    }

    @Test
    void anItemThatWasTriedTooOftenIsWhereTheQueueSaysItGoes() {
        done("queue create tried");
        done("queue set tried --max-deliveries 1 --dead-letters failed");
        done("queue push tried item");
        done("queue release tried " + leases("queue take tried").get(0));
        assertThat(done("queue pop failed")).isEqualTo("item\n");
    }
}
