package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A partition as a person makes one from the shell: three real processes, whose links are cut and healed. */
@Tag("release")
class PartitionIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path home;

    private static InProcessFtq ftq;

    @BeforeAll
    static void start() {
        ftq = new InProcessFtq(UserEnvironment.at(home));
        done("local start");
    }

    @AfterAll
    static void stop() {
        done("local stop");
    }

    private static Ended run(String line) {
        return ftq.run(line.split(" "));
    }

    private static String done(String line) {
        return ftq.done(line.split(" "));
    }

    private static String leader() {
        return done("status").split("\t")[1];
    }

    /** Returns the term of the last entry in the node's log, which is the last column. */
    private static long lastTerm(String node) {
        String row = done("cluster status -o csv")
                .lines()
                .filter(line -> line.startsWith(node + ","))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(row.substring(row.lastIndexOf(',') + 1));
    }

    @Test
    void aMinorityRefusesTheMajorityGoesOnAndNothingAcknowledgedIsLost() {
        List<String> acknowledged = new ArrayList<>(List.of("first", "second"));
        done("queue create jobs");
        done("queue push jobs first second");
        String former = leader();

        done("local isolate " + former);
        // It leads on for a moment, and what it takes then may or may not become true.
        Ended early = run("queue push jobs early --only " + former + "");
        done("queue push jobs third");
        acknowledged.add("third");
        Ended late = run("queue push jobs late --only " + former + "");

        assertThat(early.code()).isIn(4, 6);
        assertThat(late.code()).isEqualTo(4);
        assertThat(late.err())
                .matches("ftq: " + former + " knows no leader: it does not hear (?!" + former
                        + ")n\\d, which leads the others\n");
        assertThat(leader()).isNotEqualTo(former);
        Ended health = run("cluster health");
        assertThat(health.code()).isEqualTo(1);
        assertThat(health.out()).startsWith("degraded: 3 of 3").contains("cut off from the leader: " + former);
        assertThat(run("status").err()).startsWith("cut off from the leader: " + former);
        assertThat(lastTerm(former)).isLessThan(lastTerm(leader()));

        done("local heal");
        done("cluster verify");
        assertThat(lastTerm(former)).isEqualTo(lastTerm(leader()));
        List<String> items = done("queue pop jobs --count 10").lines().toList();
        assertThat(items.stream().filter(item -> !item.equals("early"))).containsExactlyElementsOf(acknowledged);
        if (early.code() == 4) {
            assertThat(items).doesNotContain("early");
        }
    }

    @Test
    void aNodeThatIsStartedAgainFindsItsLinksCutAndASlowLinkCarriesEverything() {
        done("queue create slow");
        done("cluster transfer n1");
        done("local isolate n3");
        Ended restarted = run("local restart n3");
        done("local link n1 n2 slow 50ms");
        done("queue push slow item");

        assertThat(restarted.err())
                .isEqualTo("n3 is cut off and cannot catch up; 'ftq local heal' restores its links\n");
        assertThat(run("local start").err())
                .contains("faulty links: n1-n2 (slow), n1-n3 (cut), n2-n3 (cut); 'ftq local heal' restores them\n");
        assertThat(run("queue size slow --only n3").code()).isEqualTo(4);
        assertThat(done("queue size slow --only n2")).isEqualTo("1\n");

        done("local heal");
        done("cluster verify");
    }
}
