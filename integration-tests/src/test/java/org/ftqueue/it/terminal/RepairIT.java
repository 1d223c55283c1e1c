package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.Python;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A dead letter gets a new body and stays the same job, so its effects are not repeated. */
class RepairIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static final int JOBS = 10;

    /** Works on so many jobs, and prints how many charges, steps and mails there have been. */
    private static final String WORKER = """
            import sqlite3, sys
            import ftqueue

            def note(db, what):
                db.execute("INSERT INTO effects VALUES (?)", [what])

            def order(item):
                db = sqlite3.connect("shop.db")
                item.once(db, "charge", lambda: note(db, "charge"))
                item.step("reserve", lambda: note(db, "step") or db.commit())
                if "example.con" in item.text:
                    raise ValueError("no such address")
                note(db, "mail")
                db.commit()

            shop = sqlite3.connect("shop.db")
            shop.execute("CREATE TABLE IF NOT EXISTS effects (what TEXT)")
            ftqueue.create_once_table(shop)
            with ftqueue.connect() as client:
                client.work("mail", order, count=int(sys.argv[1]))
            print(*(f"{what}={count}" for what, count in shop.execute("SELECT what, count(*) FROM effects GROUP BY 1 ORDER BY 1")))
            """;

    @Test
    void theCommandsOfTheManualChargeEachJobOnceAlsoIfTheRepairIsKilledAndRepeated() throws IOException {
        DESK.inProcess()
                .done(
                        "-e",
                        "queue create mail; queue set mail --max-deliveries 1 --fair on; batch open orders --then mail end");
        // Each body needs a request of its own, so that the kill can come between two.
        done("queue import mail --batch orders "
                + save(
                        "orders.csv",
                        "group,item\n" + ("acme,ann@example.con" + "x".repeat(530_000) + "\n").repeat(JOBS)));
        save("orders.py", WORKER);
        assertThat(shell("python3 orders.py " + JOBS).out()).isEqualTo("charge=10 step=10\n");
        String id = done("queue items mail --state dead --count 1").split("\t")[0];
        List<String> recipe = commands("jobs/files.md", "--retry");

        FtqCommand.Ended killed = shell(String.join(
                "\n",
                "set -e",
                recipe.get(0),
                recipe.get(1),
                commands("jobs/when-a-job-fails.md", "--body").get(0).replace("emails 1-1", "mail " + id),
                "mkfifo said",
                recipe.get(2) + " 2> said &",
                "grep -m 1 reflect said; kill -9 $! || true"));
        assertThat(killed.out()).as(killed.err()).contains("reflect the old body");
        FtqCommand.Ended repeated = shell(recipe.get(2));

        assertThat(repeated.code()).isOne();
        assertThat(repeated.err()).contains("left alone", "waiting or running");
        assertThat(done("queue size mail")).isEqualTo(JOBS + "\n");
        assertThat(shell("python3 orders.py " + JOBS).out()).isEqualTo("charge=10 mail=10 step=10\n");
        assertThat(run("queue import mail --retry " + DESK.home().resolve("fixed.jsonl"))
                        .err())
                .contains("0 jobs were retried; left alone: 10 done");
        assertThat(done("batch show orders -o json")).contains("\"pending\":0", "\"done\":10", "\"failed\":0");
        done("batch remove orders --yes");
    }

    @Test
    void aRepairStopsAtAFullQueueAndLeavesAJobThatHasFailedAgain() throws IOException {
        String first = deadLetters("full", 3);
        // As 0.6.0 wrote it.
        String export = done("queue export full --state dead")
                .replaceAll("\"idempotencyKey\":\"[^\"]*\",", "")
                .replace("wrong", "right");
        String repair = "queue import full --retry " + save("fixed.jsonl", export);
        assertThat(run("queue import full --retry " + save("bad.jsonl", export + "{\"item\":\"x\"}"))
                        .err())
                .contains("line 4: the record has no id");
        assertThat(done(repair + " --dry-run")).isEqualTo("0\n");
        done("queue set full --max-items 2");

        assertThat(run(repair).err()).contains("do not fit", "2 jobs were retried before");
        rejectOne("full");

        assertThat(run(repair).err())
                .contains("1 job was retried; left alone: 1 failed again (" + first + "), 1 waiting or running");
        assertThat(done("queue pop full --count 9")).isEqualTo("right\nright\n");
    }

    @Test
    void aDryRunNamesTheEditsThatARepairCannotMake() throws IOException {
        deadLetters("edits", 1);
        String rest = done("queue export edits --state dead").substring(1);
        String check = "queue import edits --retry --dry-run ";
        Path grouped = save("group.jsonl", "{\"group\":\"acme\"," + rest);

        assertThat(run(check + grouped).err())
                .contains("each job keeps its stored group")
                .doesNotContain("ftq:", "ignores");
        assertThat(run(check + save("delay.jsonl", "{\"delay\":\"1h\"," + rest)).err())
                .contains("line 1: a retry cannot have a delay");
        assertThat(run(check.replace("edits", "missing") + grouped).err()).contains("there is no queue");
    }

    @Test
    void aLineEndThatTheEditorAddsIsNoEdit() throws IOException {
        String retry = "queue retry windows " + deadLetters("windows", 1);

        assertThat(edited(retry, "printf '\\r\\n' >>").err()).contains("the body is unchanged");
    }

    @Test
    void oneBodyComesFromAnEditorOrAFile() throws IOException {
        String retry = "queue retry single " + deadLetters("single", 1);
        assertThat(edited(retry, "true").err()).contains("the body is unchanged");
        assertThat(edited(retry, "false").err()).contains("exited with code 1");
        assertThat(run(retry + " --body-file " + save("large", "x".repeat(Item.MAX_BYTES + 1)))
                        .err())
                .contains("which is the limit");

        assertThat(edited(retry, "echo ly >>").out()).isEqualTo("1\n");
        assertThat(done("queue export single")).contains("\"item\":\"wrongly\"");
        assertThat(run(retry + " --body x").err()).contains("is ready; only a dead letter");

        rejectOne("single");
        assertThat(run(retry + " --from-start --body-file " + save("body", "a\n"))
                        .err())
                .contains("the writes and pushes of 'once' are not repeated");
        assertThat(done("queue export single")).contains("\"item\":\"a\\n\"");
    }

    /** Returns the commands of the first block of a page that has this text. */
    private static List<String> commands(String page, String text) throws IOException {
        return PageBlocks.of(page, "console").stream()
                .filter(block -> block.contains(text))
                .limit(1)
                .flatMap(String::lines)
                .filter(line -> line.startsWith("$ "))
                .map(line -> line.substring(2))
                .toList();
    }

    /** Creates a queue with dead letters, and returns the id of the first. */
    private static String deadLetters(String queue, int count) {
        done("queue create " + queue);
        done("queue push " + queue + " wrong".repeat(count));
        IntStream.range(0, count).forEach(i -> rejectOne(queue));
        return done("queue items " + queue).split("\t")[0];
    }

    private static void rejectOne(String queue) {
        done("queue reject " + queue + " "
                + done("queue take " + queue + " --lease 1h").split("\t")[0]);
    }

    private static FtqCommand.Ended edited(String line, String editor) {
        return new InProcessFtq(DESK.environment().with("VISUAL", editor)).run((line + " --edit").split(" "));
    }

    private static FtqCommand.Ended shell(String script) {
        return DESK.ftq()
                .with("PYTHONPATH", Python.project().resolve("src").toString())
                .with("PYTHONDONTWRITEBYTECODE", "1")
                .shell("cd; " + script);
    }

    private static Path save(String name, String text) throws IOException {
        return Files.writeString(DESK.home().resolve(name), text);
    }

    private static FtqCommand.Ended run(String line) {
        return DESK.inProcess().run(line.split(" "));
    }

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }
}
