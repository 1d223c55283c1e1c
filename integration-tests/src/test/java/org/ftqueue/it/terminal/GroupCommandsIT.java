package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Fair queues in the shell. Each test has queues of its own. */
class GroupCommandsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    @Test
    void theListSaysWhatHoldsEachGroupBack() {
        done("queue create held");
        done("queue set held --fair on --group-max-leased 2 --group-rate 1000/s --group-max-items 100");
        done("group set held bob --rate 1/h --priority 1");
        done("queue push held 1 2 3 4 5 --group ann");
        done("queue push held 1 2 3 --group bob");
        done("queue push held 1");
        done("queue take held --count 9 --lease 1h");

        assertThat(done("queue show held -o json"))
                .contains(
                        "\"fair\":true,\"groupMaxLeased\":2,\"groupRate\":\"1000/s\",\"groupMaxItems\":100,\"groups\":3");
        assertThat(done("group list held")).isEqualTo("ann\t3\t2\t3\tmaxLeased\nbob\t2\t1\t1\trate\n-\t0\t1\t3\t-\n");
        assertThat(done("group list held -o json")).contains("\"more\":false", "{\"group\":null,", "\"heldBy\":null");
        assertThat(done("group list held --count 1 -o json"))
                .contains("\"more\":true")
                .doesNotContain("bob");
        assertThat(done("group list held --group bob -o csv").lines())
                .containsExactly(
                        "group,ready,leased,delayed,priority,maxLeased,rate,heldBy,overridden",
                        "bob,2,1,0,1,2,1/h,rate,true");

        done("group set held ann --max-leased none");
        assertThat(done("queue take held --count 9 --lease 1h").lines()).hasSize(3);
        assertThat(done("group unset held ann -o json")).contains("\"changed\":true");
        assertThat(done("group unset held ann -o json")).contains("\"changed\":false");

        for (String words :
                new String[] {"group set held b", "group list held --group b", "queue push held --group b"}) {
            assertThat(done("complete-words zsh -- " + words)).contains("bob").doesNotContain("ann");
        }
        assertThat(done("complete-words zsh -- queue set held --fair o")).contains("on", "off");
    }

    @Test
    void aHeldGroupIsShownWithTheCommandsThatEndItsWait() {
        String id = done("queue create ledger").strip() + "-";
        done("queue push ledger 0 1 --group ann");
        done("queue push ledger 2 --group bob");
        done("queue take ledger");
        done("queue reject ledger " + id + "0-1");
        String waits = "group 'ann' waits for its dead letter " + id + "0";

        assertThat(done("queue show ledger -o json")).contains("\"heldGroups\":1", "\"cause\":\"groupHeld\"", waits);
        assertThat(done("queue status ledger " + id + "1 -o table")).contains(waits, "run 'ftq queue retry ");
        assertThat(done("queue status ledger " + id + "0 -o table")).contains(waits);
        assertThat(done("queue status ledger " + id + "2 -o table")).doesNotContain("ann");

        assertThat(DESK.inProcess()
                        .run(List.of("queue", "set", "ledger", "--skip-dead", "on"))
                        .err())
                .contains("the held groups of queue 'ledger' (1) go on");
        assertThat(done("queue show ledger -o json")).contains("\"skipDead\":true,\"heldGroups\":0");
    }

    @Test
    void theStatusOfAJobSaysHowItsGroupHoldsItBack() {
        String ordered = done("queue create ordered").strip();
        done("queue push ordered 0 1 --group ann");
        assertThat(done("queue status ordered " + ordered + "-1 -o json")).contains("\"waits\":null");
        done("queue take ordered --lease 1h");
        assertThat(done("queue status ordered " + ordered + "-1 -o table"))
                .contains("behind job " + ordered + "-0 of group 'ann', which is leased");

        String turns = done("queue create turns").strip();
        done("queue set turns --fair on --group-max-leased 1");
        done("queue push turns 0 1 --group ann");
        done("queue take turns --lease 1h");
        assertThat(done("queue status turns " + turns + "-1 -o json"))
                .contains("\"waits\":\"group 'ann' has reached its limit of 1 leased\"");
        done("group pause turns ann");
        assertThat(done("queue status turns " + turns + "-1 -o table"))
                .contains("group 'ann' is paused; run 'ftq group resume ");
        done("queue push turns 2 --group bob");
        assertThat(done("queue status turns " + turns + "-2 -o table")).doesNotContain("paused");
    }

    @Test
    void wrongInputGetsOneLineAndChangesNothing() {
        done("queue create plain");
        done("queue push plain a");
        done("queue create fair");
        done("queue set fair --fair on --group-max-items 1");
        done("queue push fair a --group ann");
        String before = done("group list fair -o csv");

        Map.ofEntries(
                        Map.entry("queue set fair --fair off", "only while it is empty"),
                        Map.entry("queue set fair --fair yes", "--fair takes on or off"),
                        Map.entry("queue set plain --group-rate 1/s --max-leased 3", "set '--fair on'"),
                        Map.entry("queue push fair b --group ann", "raise --group-max-items"),
                        Map.entry("group list plain", "set '--fair on'"),
                        Map.entry("group pause plain ann", "set '--fair on'"),
                        Map.entry("queue purge plain --group ann --yes", "set '--fair on'"),
                        Map.entry("queue purge fair --group ann", "items of group 'ann'"),
                        Map.entry("queue move fair fair --group ann", "its own end"),
                        Map.entry("queue pause fair --group ann", "use 'ftq group pause LABEL KEY'"),
                        Map.entry("queue resume --group=ann fair", "use 'ftq group resume LABEL KEY'"),
                        Map.entry("group set fair - --max-leased 5", "items without a group"),
                        Map.entry("group list missing", "missing"),
                        Map.entry("group list fair --count 1001", "from 1 to 1000"),
                        Map.entry("group set fair ann", "give --max-leased, --rate or --priority"),
                        Map.entry("group set fair --priority 1", "KEY"),
                        Map.entry("group set fair ann --rate 1/s --priority 6", "1 (first) to 5 (last), not 6"),
                        Map.entry("group set fair ann --priority high", "--priority"),
                        Map.entry("group set fair ann --max-leased -1", "--max-leased is a number"),
                        Map.entry("group set fair ann --rate fast", "such as"),
                        Map.entry("group unset fair " + "x".repeat(256), "1 to 255 bytes"))
                .forEach((line, message) -> {
                    FtqCommand.Ended ended = DESK.inProcess().run(line.split(" "));
                    assertThat(ended.code()).as(line).isBetween(1, 2);
                    assertThat(ended.err().lines())
                            .as(line)
                            .singleElement()
                            .asString()
                            .contains(message);
                });

        assertThat(done("group list fair -o csv")).contains("ann").isEqualTo(before);
        assertThat(done("queue show plain -o json")).contains("\"fair\":false", "\"maxLeased\":0");
        assertThat(remarks("group list fair -o table")).contains("the first group is full");
        done("queue push fair b --group bob");
    }

    @Test
    void aQueueInUseBecomesFairWithARemark() {
        done("queue create used");
        done("queue push used a1 a2 --group ann");
        done("queue push used b1 --group bob");

        FtqCommand.Ended ended = DESK.inProcess().run("queue", "set", "used", "--fair", "on");

        assertThat(ended.err())
                .contains("strict order has ended in queue 'used'", "a new item can start before older ones");
        assertThat(done("queue pop used --count 3 -o plain").lines()).containsExactly("a1", "b1", "a2");
    }

    @Test
    void aMoveWaitsForAConversion(@TempDir Path directory) throws IOException {
        done("queue create sorting");
        done("queue create sorted");
        Path rows = Files.writeString(directory.resolve("rows"), "later\n".repeat(20_000));
        DESK.inProcess().done("queue", "push", "sorting", "--delay", "1h", "--file", rows.toString());
        done("queue push sorting a b c");
        done("queue set sorting --fair on");

        assertThat(done("queue move sorting sorted --deadline 2m")).isEqualTo("3\n");
    }

    @Test
    void theDoctorNamesAGroupThatIsNearlyFull() {
        for (String queue : new String[] {"tight", "roomy"}) {
            done("queue create " + queue);
            done("queue set " + queue + " --fair on --group-max-items 10");
            done("queue push " + queue + " --group ann" + " row".repeat(8));
            done("queue push " + queue + " --group bob row row");
        }
        done("queue push tight --group ann row");

        assertThat(DESK.inProcess().run("doctor", "-o", "json").out())
                .contains("queue tight", "its largest group has 9 of at most 10 items: 'ann'")
                .doesNotContain("roomy");
    }

    private static String remarks(String line) {
        FtqCommand.Ended ended = DESK.inProcess().run(line.split(" "));
        assertThat(ended.code()).as(ended.err()).isZero();
        return ended.err();
    }

    @Test
    void eachCommandTouchesExactlyItsGroup() {
        done("queue create exact");
        done("queue create parked");
        done("queue set exact --fair on");
        done("queue push exact --group t1" + " row".repeat(700));
        done("queue push exact t1 t1 --group t12");
        done("queue take exact --count 2")
                .lines()
                .forEach(row -> done("queue reject exact " + row.substring(0, row.indexOf('\t'))));

        assertThat(done("queue items exact --group t1").lines()).hasSize(700);
        assertThat(done("queue export exact --group t12").lines()).hasSize(1);
        assertThat(done("queue retry exact --all --group t1")).isEqualTo("1\n");
        assertThat(done("queue move exact parked --group t1 --count 300")).isEqualTo("300\n");
        assertThat(done("queue purge exact --group t1 --yes")).isEqualTo("400\n");
        assertThat(done("queue items exact"))
                .hasLineCount(2)
                .contains("ready", "dead")
                .doesNotContain("row");
        assertThat(done("queue items parked --group t1").lines()).hasSize(300);
        assertThat(done("complete-words zsh -- group pause exact t")).contains("t12");
        assertThat(done("complete-words zsh -- queue purge exact --group t")).contains("t12");
    }

    @Test
    void aPauseOfAnEmptyGroupSaysSo() {
        done("queue create zero");
        done("queue set zero --fair on");
        assertThat(remarks("group set zero ann --max-leased none --rate 10/s")).isEmpty();
        assertThat(remarks("group pause zero Ann")).contains("has no items");
    }

    @Test
    void aMoveSaysWhatItLeftBehind() {
        done("queue create old");
        done("queue create new");
        done("queue push old 1 2 3 --group ann");
        done("queue push old 4 5");
        done("queue push old 6 --delay 1h");
        done("queue take old --lease 1h");

        assertThat(remarks("queue move old new --count 1")).isEmpty();
        assertThat(remarks("queue move old new"))
                .contains("left in 'old': 2 ready, 1 leased, 1 delayed", "their group");
        assertThat(remarks("queue move new old")).isEmpty();
    }

    @Test
    void namesStayText() {
        String name = "=1+1,\u001b[2J<b>\n";
        done("queue create named");
        done("queue set named --fair on --group-max-items 1");
        DESK.inProcess().done("queue", "push", "named", "a", "--group", name);

        assertThat(done("group list named -o table")).contains("=1+1,\\u001b[2J<b>\\n");
        assertThat(done("group list named")).isEqualTo("=1+1,\\u001b[2J<b>\\n\t1\t0\t3\t-\n");
        assertThat(done("group list named -o csv")).contains("\"'" + name + "\"");
        assertThat(done("complete-words zsh -- group set named =")).doesNotContain("\u001b");
        assertThat(DESK.inProcess()
                        .run("group", "set", "named", name, "--priority", "1", "-o", "table")
                        .err())
                .contains("\\u001b[2J")
                .hasLineCount(1);
        assertThat(DESK.inProcess()
                        .run("queue", "push", "named", "b", "--group", name)
                        .err())
                .contains("=1+1,?[2J<b>?")
                .hasLineCount(1);
    }
}
