package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.it.process.TestDataCentres;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.it.terminal.TerminalSession;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Data centres as real processes: an effect is nowhere shown before its cause, whatever links and processes do. */
@Tag("release")
class CausalIT {
    private static final int MANY = 200;

    @RegisterExtension
    final CausalScenario scenario = new CausalScenario();

    @Test
    void theDemoTellsTheStoryAndLeavesNothingBehind() throws Exception {
        Path directory = scenario.home().resolve("demo");
        Ended demo = scenario.ftq().run("causal", "demo", "--dir", directory.toString());
        assertThat(demo.code()).as(demo.out() + demo.err()).isZero();
        assertThat(demo.err()).isEmpty();
        assertThat(demo.out())
                .contains("alice writes lost", "bob reads lost, found", "waits: found")
                .containsPattern("Bob's answer was in data centre 3 before .* held back [1-5]\\.[0-9] s")
                .contains(
                        "applied in causal order | ok",
                        directory.resolve("diagram.html").toString());
        assertThat(Files.readString(directory.resolve("diagram.html"))).contains("glad waits for found");
        assertThat(scenario.ftq()
                        .run("causal", "local", "status", "--dir", directory.toString())
                        .out())
                .matches("([123]\tunreachable(\t-){3}\tdead\n){3}");
        Path record = directory.resolve("3/record.jsonl");
        Files.writeString(record, Files.readString(record).replaceFirst("\"kind\":\"stall\"", "\"kind\":\"stxll\""));
        Ended damaged = scenario.ftq().run("causal", "check", directory.toString());
        assertThat(damaged.code()).isEqualTo(7);
        assertThat(damaged.err()).contains("record.jsonl, line ").hasLineCount(1);
    }

    /** What two people see who type what comes to their minds. */
    @Test
    void theDialogueGoesAsPeopleTypeIt() {
        TestDataCentres run = scenario.dataCentres(2).start();
        assertThat(dialogue(run, "A", "lost", "wait", "1", "fuond", "found", "exit"))
                .isEqualTo("""
                        Which client? [A for alice, B for bob, or another name] A
                        alice@1> lost
                        lost 1@1 is written
                        alice@1> wait
                        How many seconds? 1
                        The time is now 2 seconds.
                        alice@1> fuond
                        did you mean 'found'? 'say fuond' posts the line
                        alice@1> found
                        found 3@1 is written
                        alice@1> exit""");
        run.awaitShown(2, 2);
        assertThat(dialogue(run, "b", "read", "Glad", "exit")).isEqualTo("""
                        Which client? [A for alice, B for bob, or another name] b
                        bob@2> read
                        lost 1@1: I have lost my wedding ring!
                        found 3@1: I have found my wedding ring!
                        bob@2> Glad
                        glad 4@2 is written
                        bob@2> exit""");
    }

    /** The screen at the end; each line is typed when the one before is answered. */
    private String dialogue(TestDataCentres run, String... lines) {
        try (TerminalSession client =
                scenario.terminal("causal", "client", "--config", run.file().toString())) {
            String prompt = "name] ";
            for (String line : lines) {
                client.awaitCursorAfter(prompt);
                client.type(line + "\r");
                prompt = line.equals("wait") ? "How many seconds? " : "> ";
            }
            assertThat(client.awaitEnd()).isZero();
            return String.join("\n", client.screen().lines()).strip();
        }
    }

    @Test
    void whatIsKilledOrCutOffMissesNothingAndShowsNothingTwice() throws Exception {
        TestDataCentres run = scenario.dataCentres(3).start();
        CausalClient alice = run.client("alice", 1);
        CausalClient bob = run.client("bob", 2);
        run.change(1, 3, new LinkChange.Cut());
        List<CompletableFuture<Write>> writes = new ArrayList<>(many(alice, "cut"));
        writes.get(MANY / 2).get();
        List<CompletableFuture<Write>> ofBob = many(bob, "killed");
        ofBob.get(MANY / 4).get();

        run.kill(2);
        Ended homeless = scenario.ftq()
                .run("causal", "client", "bob", "--config", run.file().toString(), "--deadline", "1s", "glad");
        assertThat(homeless.code()).isEqualTo(4);
        assertThat(homeless.err())
                .startsWith("ftq: data centre 2 does not answer: ")
                .hasLineCount(1);
        run.start(2);

        writes.addAll(ofBob);
        run.change(1, 3, new LinkChange.Heal());
        for (CompletableFuture<Write> write : writes) {
            assertThat(write.get()).isNotNull();
        }
        for (int id = 1; id <= 3; id++) {
            run.awaitShown(id, writes.size());
            assertThat(TestDataCentres.shown(run.status(id).orElseThrow())).isEqualTo(writes.size());
        }
        scenario.check(run);
    }

    private static List<CompletableFuture<Write>> many(CausalClient client, String name) {
        List<CompletableFuture<Write>> writes = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            writes.add(client.put(name + "-" + i % 50, Integer.toString(i), waiting -> {}));
        }
        return writes;
    }
}
