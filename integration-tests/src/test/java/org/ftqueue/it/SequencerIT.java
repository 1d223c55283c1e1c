package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.it.process.TestGroup;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.tier.Smoke;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A sequencer group as its users meet it: started, used, stalled, and started wrongly. */
class SequencerIT {

    @RegisterExtension
    final GroupScenario scenario = new GroupScenario();

    @Test
    @Smoke
    void aLocalGroupIsStartedUsedAndStopped() throws Exception {
        String directory = scenario.home().resolve("group").toString();
        InProcessFtq ftq = new InProcessFtq(scenario.user());
        Ended started = ftq.run("sequencer", "local", "start", "--dir", directory, "--loss", "5%", "--seed", "7");
        try {
            assertThat(started.code()).as(started.err()).isZero();
            String address = started.out().lines().reduce((first, last) -> last).orElseThrow();
            assertThat(address).startsWith("udp://127.0.0.1:");
            Path script = Files.writeString(
                    scenario.home().resolve("script.ftq"),
                    "queue create jobs\nqueue push jobs a b c\nqueue pop jobs\nqueue size jobs\nqCreate 7\nqPush 2 -5\n"
                            + "qTop 2\nqId 8\n");
            assertThat(ftq.run("--connect", address, "-f", script.toString()))
                    .isEqualTo(new Ended(0, "1\na\n2\n2\n-5\n-1\n", ""));
            assertThat(ftq.run("queue", "pop", "jobs", "--wait", "5s")).isEqualTo(new Ended(0, "b\n", ""));
            assertThat(ftq.run("queue", "push", "jobs", "x".repeat(60_000)).err())
                    .contains("TOO_LARGE")
                    .hasLineCount(1);
            assertThat(ftq.run("sequencer", "local", "start", "--dir", directory)
                            .out())
                    .endsWith(address + "\n");
            assertThat(ftq.run("sequencer", "status").out())
                    .matches("([012]\trunning\t[0-9]+\t[0-9]+\t[012]\t0\t0\n){3}");
            assertThat(ftq.run("cluster", "verify")).isEqualTo(new Ended(0, "0\tequal\n1\tequal\n2\tequal\n", ""));
        } finally {
            assertThat(ftq.run("sequencer", "local", "stop", "--dir", directory).out())
                    .isEqualTo("0\n1\n2\n");
        }
        Ended status = ftq.run("sequencer", "local", "status");
        assertThat(status.out()).matches("([012]\tunreachable(\t-){5}\tdead\n){3}");
    }

    @Test
    @Tag("hunt")
    void membersStartInAnyOrderAndTheMissingOneIsNamed() {
        TestGroup group = scenario.group(3, "--trace");
        group.start(2);
        group.awaitLog(2, "waiting for members 0, 1 of 0..2");
        group.start(0);
        group.awaitLog(2, "waiting for member 1 of 0..2");
        group.awaitLog(0, "waiting for member 1 of 0..2");
        Ended early = scenario.ftq().run("--deadline", "2s", "queue", "create", "jobs");
        assertThat(early.code()).isEqualTo(4);
        assertThat(early.err()).contains("member 1 of 0..2").hasLineCount(1);
        Ended status = scenario.ftq().run("sequencer", "status");
        assertThat(status.out().lines()).hasSize(3).element(1).asString().startsWith("1\tunreachable\t");
        assertThat(status.err()).contains("member 1 of 0..2");
        assertThat(scenario.ftq().run("status").code()).isEqualTo(4);
        refused("--id 2 --config " + group.file() + " --set members.2.bind=127.0.0.2", "member 2 runs already");
        group.awaitLog(0, "127.0.0.2");
        group.start(1);
        group.awaitRunning();
        assertThat(scenario.ftq().run("queue", "create", "jobs").out()).isEqualTo("1\n");
        group.awaitLog(2, "member 2 has the turn for #2");
        group.awaitLog(2, "member 2 sends ORDER #2 = ");
        group.awaitLog(0, "member 0 delivers #2 = ");
        String last = group.addresses().get(2).toString();
        assertThat(new InProcessFtq(scenario.user())
                        .run("--connect", last, "sequencer", "status")
                        .out())
                .as("one address leads to all members")
                .matches("([012]\trunning\t.*\n){3}");
    }

    /** Each would otherwise take part in the order of the others, or hold it up. */
    @Test
    @Tag("hunt")
    void whoIsNoMemberIsToldWhyAndTheOthersSayIt() {
        TestGroup group = scenario.group(3).start();
        String flags = " --members " + group.config().address().substring("udp://".length());
        String file = " --config " + group.file();
        for (String description : List.of(flags, file)) {
            refused("--id 3" + description, "there is no member 3: the ids of 3 members are 0 to 2");
        }
        refused("--id 1" + file, group.config().members().get(1).address());
        group.kill(2);
        // The same addresses, another name: a mismatch, and not the file's group.
        refused("--id 2" + flags, "group it");
        refused("--id 2" + file + " --set limits.maxQueues=5", "configuration");
        refused("--id 2" + file, "member 2 was restarted");
        group.awaitLog(0, "member 2 at 127.0.0.1");
    }

    private void refused(String options, String why) {
        Ended ended = FtqCommand.in(scenario.user()).run(("sequencer start " + options).split(" "));
        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.err()).contains(why).hasLineCount(1);
    }
}
