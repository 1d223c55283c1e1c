package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Jobs leave a queue as a file and come back unchanged, each of them once. */
class JobFilesIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    @Test
    void bodiesGroupsAttributesDueTimesAndOrderComeBack() throws IOException {
        byte[] binary = new byte[Item.MAX_BYTES];
        new Random(1).nextBytes(binary);
        Path photo = Files.write(DESK.home().resolve("photo"), binary);
        Instant due = Instant.ofEpochMilli(System.currentTimeMillis() + 3_600_000);
        done("queue create old");
        DESK.inProcess()
                .done(
                        "queue",
                        "push",
                        "old",
                        "leased",
                        "",
                        " a\r\n\"b\"\\ \0 😀",
                        "--group",
                        "acme",
                        "--attr",
                        "a.b=ü");
        done("queue push old --whole --file " + photo + " --group acme-2 --attr a=" + "x".repeat(16_000));
        done("queue push old later --ttl 2h --at " + due);
        done("queue take old --lease 1h");

        Ended exported = run("queue export old");
        assertThat(exported.err()).contains("1 item was leased");
        assertThat(exported.out())
                .contains(
                        Base64.getEncoder().encodeToString(binary),
                        "\"dueAt\":\"" + due + "\",\"ttl\":\"2h\"",
                        "{\"a.b\":\"ü\"}");
        done("queue create new");
        assertThat(done("queue import new --as-new --key k " + save(exported.out())))
                .isEqualTo("5\n");
        assertThat(records("new")).isEqualTo(records("old"));
        assertThat(done("queue export new --group acme").lines()).hasSize(3);

        done("queue create listed");
        done("queue import listed --as-new " + save(done("queue items old -o json")));
        assertThat(records("listed").subList(0, 4)).isEqualTo(records("old").subList(0, 4));
    }

    @Test
    void aMistakeInTheLastLineOrADryRunPushesNothing() throws IOException {
        done("queue create checked");
        Ended refused = run("queue import checked " + save(jsonLines(3_000) + "{\"item\":\"x\",\"delay\":\"soon\"}"));
        assertThat(refused.code()).isEqualTo(7);
        assertThat(refused.err()).contains("line 3001, column 21: delay: 'soon'", "nothing was pushed");
        assertThat(run("queue import checked --dry-run --key k " + save(jsonLines(3)))
                        .err())
                .contains("3 records were checked");
        assertThat(done("queue list checked*")).matches("[0-9]+\tchecked\t0\n");
    }

    @Test
    void aFullQueueIsFilledToItsLimitAndThePositionResumesIt() throws IOException {
        Path file = save(jsonLines(2_500));
        for (String queue : List.of("keyed", "unkeyed")) {
            String command = "queue import " + queue + " " + file + (queue.equals("keyed") ? " --key k" : "");
            done("queue create " + queue);
            done("queue set " + queue + " --max-items 1234");
            Ended full = run(command);
            assertThat(full.code()).isEqualTo(1);
            assertThat(full.err())
                    .contains(
                            "1234 of 2500 records are stored, and the next is in line 1235",
                            queue.equals("keyed") ? "run the command again" : "--skip 1234");
            if (queue.equals("keyed")) {
                assertThat(run("queue import keyed --key k " + save(jsonLines(7)))
                                .err())
                        .contains("the first 1234 are stored", "remove the first 1234 records");
            }
            done("queue set " + queue + " --max-items none");
            assertThat(done(command + (queue.equals("keyed") ? "" : " --skip 1234")))
                    .isEqualTo("1266\n");
            assertHasInOrder(queue, 2_500);
        }
    }

    @Test
    void importsWithOneKeyThatRunAtOnceStoreEachRecordOnce() throws IOException {
        done("queue create raced");
        String command = "queue import raced --key k " + save(jsonLines(10_000));
        List<CompletableFuture<String>> imports = IntStream.range(0, 3)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> done(command), task -> new Thread(task).start()))
                .toList();
        assertThat(imports.stream()
                        .mapToInt(each -> Integer.parseInt(each.join().strip()))
                        .sum())
                .isEqualTo(10_000);
        assertHasInOrder("raced", 10_000);
    }

    @Test
    void aKeyBelongsToOneFileAndOneQueue() throws IOException {
        done("queue create once");
        String command = "queue import once --key k ";
        Path file = save(jsonLines(2_000));
        done(command + file);
        done("queue purge once --yes");
        assertThat(run(command + file))
                .isEqualTo(new Ended(0, "0\n", "2000 records were stored before with this key\n"));
        Ended changed = run(command + save(jsonLines(2_000).replace("1999", "1990")));
        assertThat(changed.code()).isEqualTo(1);
        assertThat(changed.err()).contains("was used for a file with other records");

        done("queue destroy once");
        assertThat(done("queue list once*")).isEmpty();
        done("queue create once.import-keys");
        done("queue create once");
        done("queue pause once.import-keys");
        assertThat(run(command + file).err()).contains("'once.import-keys' to be empty, not paused");
        done("queue resume once.import-keys");
        assertThat(done(command + file)).isEqualTo("2000\n");
    }

    @Test
    void theRefusalOfAChangedFileCountsSkippedRecordsAndThoseOfLongSteps() throws IOException {
        done("queue create counted");
        done("queue import counted --key k --skip 5 " + save("item\n" + "x\n".repeat(20_106)));

        assertThat(run("queue import counted --key k --skip 5 " + save(jsonLines(7)))
                        .err())
                .contains("the first 20106 are stored");
        assertThat(run("queue import counted --key k " + save(jsonLines(7))).err())
                .contains("some or all are stored");
    }

    @Test
    void anImportRefusesWhatItDoesNotKeepAndCanFillABatch() throws IOException {
        DESK.inProcess()
                .done(
                        "-e",
                        "queue create source; queue create copy; batch open old --then source end; batch open new --then copy end");
        done("queue push source a b c d --batch old --ttl 1h");
        done("queue reject source "
                + done("queue take source --count 2 --lease 1h").split("\t")[0]);

        Ended refused = run("queue import copy " + save(done("queue items source -o json")));
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err())
                .contains(
                        "1 record was exported as dead",
                        "--retry",
                        "1 record was delivered before",
                        "4 records were found with a batch",
                        "2 records were found with expiresAt",
                        "--as-new")
                .doesNotContain("another queue");
        assertThat(run("queue import copy --dry-run " + save("queue,item\na,1\nb,2\n"))
                        .err())
                .contains("from line 3: 1 record was found with another queue");
        String export = save(done("queue export source")).toString();
        assertThat(run("queue import copy --batch new " + export).err())
                .contains("1 record was delivered before")
                .doesNotContain("with a batch", "expiresAt");
        assertThat(done("queue size copy")).isEqualTo("0\n");
        assertThat(done("queue import copy --batch new --as-new " + export)).isEqualTo("3\n");
        assertThat(done("batch show new -o json")).contains("\"pending\":3");
        DESK.inProcess().done("--yes", "-e", "batch remove old; batch remove new");
    }

    @Test
    void anOptionDecidesAFileThatCanBeReadInTwoWays() throws IOException {
        done("queue create doubts");
        String command = "queue import doubts " + save("item|group\n\"a|x\nb\"|y\n(2 rows)\n");
        assertThat(run(command + " --odd-rows skip").err()).contains("line 2");
        assertThat(run(command + " --quotes off").code()).isEqualTo(2);
        assertThat(done(command + " --quotes off --odd-rows skip")).isEqualTo("2\n");
        assertThat(done("queue pop doubts --count 9")).isEqualTo("\"a\nb\"\n");
    }

    @Test
    void uniqueKeysAreHonouredAndCounted() throws IOException {
        done("queue create unique");
        assertThat(done("queue import unique -o json " + save("item,unique\na,k\nb,k\nc,\nd,\n")))
                .isEqualTo("{\"records\":4,\"imported\":3,\"storedBefore\":0,\"duplicates\":1}\n");
    }

    @Test
    void pushWarnsOfWhatWasProbablyMeantOtherwise() throws IOException {
        done("queue create lines");
        assertThat(run("queue push lines --file " + save("a\rb\r"))).isEqualTo(new Ended(0, "", ""));
        assertThat(done("queue size lines")).isEqualTo("2\n");
        for (String text : List.of(done("queue export lines"), done("queue items lines -o json"))) {
            assertThat(run("queue push lines --file " + save(text)).err()).contains("'ftq queue import'");
        }
        assertThat(run("queue push lines -").err()).contains("write --file -");
        assertThat(run("queue push lines -- -").err()).isEmpty();
        assertThat(run("queue push liens a").err()).contains("did you mean 'lines'?");
    }

    @Test
    void theListOfQueuesFitsFortyColumns() {
        done("queue create narrow-terminal");
        TerminalSession list = DESK.terminal(40, 24, Desk.XTERM, DESK.environment(), "queue", "list", "narrow-*");
        assertThat(list.awaitEnd()).isZero();
        assertThat(list.awaitScreen("narrow").lines())
                .filteredOn(line -> !line.isBlank())
                .hasSize(3);
    }

    @Test
    @Tag("hunt")
    void thePageRunsAsShown() throws IOException {
        List<String> steps = List.of(String.join("", PageBlocks.of("jobs/files.md", "console"))
                .substring("$ ".length())
                .split("(?m)^\\$ "));
        StringBuilder script = new StringBuilder("cd; set -e; trap 'ftq local stop --dir new >&2' ERR\n");
        steps.forEach(step -> script.append(step, 0, step.indexOf('\n')).append("\necho ====\n"));
        Ended ended = DESK.ftq().script(Files.writeString(DESK.home().resolve("page.sh"), script));
        assertThat(ended.code()).as(ended.err()).isZero();
        String[] printed = ended.out().split("====\n", -1);
        for (int i = 0; i < steps.size(); i++) {
            String shown = steps.get(i).split("\n", 2)[1];
            if (!shown.isEmpty()) {
                assertThat(timeless(printed[i])).as(steps.get(i)).isEqualTo(timeless(shown));
            }
        }
        assertThat(ended.err()).contains("records were stored before with this key");
    }

    private static String timeless(String output) {
        return output.replaceAll("\"(id|pushedAt|at)\":\"[^\"]*\"", "$1");
    }

    private static String jsonLines(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{\"item\":\"" + i + "\",\"group\":\"t" + i % 7 + "\"}\n")
                .collect(Collectors.joining());
    }

    private static void assertHasInOrder(String queue, int count) {
        assertThat(records(queue)).isEqualTo(jsonLines(count).lines().toList());
    }

    /** Returns the export of a queue without what it adds for readers. */
    private static List<String> records(String queue) {
        return done("queue export " + queue)
                .lines()
                .map(line -> "{" + line.substring(line.indexOf(',') + 1, line.lastIndexOf(",\"state\":")) + "}")
                .toList();
    }

    private static Path save(String text) throws IOException {
        return Files.writeString(Files.createTempFile(DESK.home(), "jobs", ""), text);
    }

    private static Ended run(String line) {
        return DESK.inProcess().run(line.split(" "));
    }

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }
}
