package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ftq queue failures} counts failed jobs by task and cause, and changes only those of one cause. */
class QueueFailuresIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static FtqCommand.Ended run(String line) {
        return DESK.inProcess().run(line.split(" "));
    }

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    /** Pushes calls of a task to a queue without ready items, and fails them with {@code reject} or {@code release}. */
    private static void fail(String queue, String task, int count, String how) {
        done("queue push " + queue + (" {\"task\":\"" + task + "\"}").repeat(count));
        String leases = done("queue take " + queue + " --lease 1h --count " + count)
                .lines()
                .map(row -> row.substring(0, row.indexOf('\t')))
                .collect(Collectors.joining(" "));
        done("queue " + how + " " + queue + " " + leases);
    }

    private static List<Map<?, ?>> failures(String words) throws IOException {
        List<?> rows =
                (List<?>) Json.object(done("queue failures -o json " + words)).get("failures");
        return rows.stream().<Map<?, ?>>map(row -> (Map<?, ?>) row).toList();
    }

    private static List<String> counts(String words) throws IOException {
        return failures(words).stream()
                .map(row ->
                        row.get("queue") + " " + row.get("task") + " " + row.get("dead") + "+" + row.get("retrying"))
                .toList();
    }

    @Test
    void oneCauseIsRetriedOrDeletedAfterItsCountIsShown() throws IOException {
        done("queue create shop");
        fail("shop", "pay", 3, "reject --reason timeout:30");
        fail("shop", "pay", 2, "reject --reason declined");
        fail("shop", "mail", 1, "reject --reason timeout:30");
        fail("shop", "pay", 2, "release --delay 1h --reason timeout:45");
        done("queue push shop later --delay 1h");

        assertThat(counts("shop")).containsExactly("shop pay 3+2", "shop pay 2+0", "shop mail 1+0");
        List<Map<?, ?>> causes = failures("shop");
        String retry = "queue failures shop --retry " + causes.get(0).get("causeId");
        assertThat(run(retry).err()).contains("retry 5 jobs (3 dead, 2 retrying) of task 'pay'", "--yes");
        assertThat(done(retry + " --yes")).isEqualTo("5\n");
        assertThat(run(retry + " --yes").err()).contains("no dead or retrying job in queue 'shop' has the cause");
        assertThat(done("queue failures shop --yes --delete " + causes.get(1).get("causeId")))
                .isEqualTo("2\n");
        assertThat(counts("shop")).containsExactly("shop mail 1+0");
        assertThat(done("queue size shop")).isEqualTo("5\n");
        assertThat(run("queue failures shop --delete declined").err()).contains("not the id of a cause");
    }

    @Test
    void aDeletionShowsHowTheReasonsDifferAndCanBeLimitedToOneState() throws IOException {
        done("queue create api");
        String reason = " --reason " + "long-".repeat(60) + "order:";
        fail("api", "call", 2, "reject" + reason + 90210);
        fail("api", "call", 3, "release --delay 1h" + reason + 90211);
        String delete = "queue failures api --delete " + failures("api").get(0).get("causeId");

        assertThat(run(delete).err())
                .containsPattern("3 with: ….*90211\n *2 with: ….*90210\n")
                .contains("--state dead");
        assertThat(counts("api --state retrying")).containsExactly("api call 0+3");
        assertThat(run(delete + " --state dead --yes")).isEqualTo(new FtqCommand.Ended(0, "2\n", ""));
        assertThat(done(delete + " --state retrying --yes")).isEqualTo("3\n");
        assertThat(run(delete + " --state ready").err()).contains("use dead or retrying");
    }

    @Test
    void deadLettersThatTheirQueueNoLongerCountsAreNamedUntilTheyAreGone() throws IOException {
        // Made by hand, so neither its label nor its settings tell that it has dead letters.
        done("queue create attic");
        for (String queue : List.of("moves", "stays")) {
            done("queue create " + queue);
            done("queue set " + queue + " --dead-letters attic");
            fail(queue, queue, 2, "reject");
        }
        assertThat(run("queue failures").err()).doesNotContain("attic");

        done("queue set moves --dead-letters cellar");
        for (String line : List.of("queue failures", "queue failures moves")) {
            FtqCommand.Ended ended = run(line + " -o json");
            assertThat(ended.err()).contains("queue 'attic' holds 2 dead letters", "queue failures attic");
            assertThat(ended.out()).containsPattern("\"orphaned\":[1-9]");
        }
        assertThat(run("queue failures moves -o table").err()).contains("no other dead or retrying jobs");
        assertThat(run("queue failures --state retrying").err()).doesNotContain("attic");

        done("queue destroy stays --yes");
        assertThat(run("doctor --deadline 60s").out()).containsPattern("queue attic\twarn.*holds 4 dead letters");
        assertThat(counts("attic")).containsExactly("attic moves 2+0", "attic stays 2+0");
        done("queue failures attic --yes --delete " + failures("attic").get(1).get("causeId"));
        assertThat(done("queue retry attic --all")).isEqualTo("2\n");
        assertThat(done("queue size moves")).isEqualTo("2\n");
        assertThat(run("queue failures").err()).doesNotContain("attic");
    }

    @Test
    void aSharedDeadLetterQueueCountsEachJobOnceAndARetryGoesOnAfterAFullQueue() throws IOException {
        for (String queue : List.of("left", "right")) {
            done("queue create " + queue);
            done("queue set " + queue + " --dead-letters morgue");
            fail(queue, "sync", 3, "reject --reason unreachable");
        }

        assertThat(counts("--match unreachable")).containsExactly("left sync 3+0", "right sync 3+0");
        assertThat(counts("morgue")).containsExactly("morgue sync 6+0");
        String retry = " --yes --retry " + failures("left").get(0).get("causeId");
        done("queue set left --max-items 2");
        assertThat(run("queue failures left" + retry).err()).contains("2 jobs were retried before");
        done("queue purge left --yes");
        assertThat(done("queue failures left" + retry)).isEqualTo("1\n");
        assertThat(done("queue failures morgue" + retry)).isEqualTo("3\n");
        assertThat(done("queue size right")).isEqualTo("3\n");
    }
}
