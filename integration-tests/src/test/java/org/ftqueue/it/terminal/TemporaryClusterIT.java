package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.it.release.JsonNames;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a temporary cluster and a load leave behind, however their script ends. Most use a group, whose members start quickest. */
@Tag("release")
class TemporaryClusterIT {
    private static final String GROUP = "sequencer local start --temporary --members ";

    private final Path home;
    private final Path temporary;
    private final UserEnvironment user;
    private final InProcessFtq ftq;

    TemporaryClusterIT(@TempDir Path home) throws IOException {
        this.home = home.toRealPath();
        temporary = Files.createDirectory(this.home.resolve("tmp"));
        user = UserEnvironment.at(this.home).with("TMPDIR", temporary.toString());
        ftq = new InProcessFtq(user);
    }

    @AfterEach
    void killWhatIsLeft() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void everyCommandMeansItAndTheUsersClusterStaysCurrent() throws IOException {
        ftq.done("use", "127.0.0.1:1");
        String script = script(
                "local start --temporary --nodes 1",
                "queue create jobs; queue create results; queue push jobs a",
                "local stop; local start",
                "work jobs --count 1 -- '" + FtqCommand.in(user).program() + "' queue push results b",
                "expect b -- queue pop results --only leader",
                "-use 127.0.0.1:2",
                "-sequencer local start",
                "-local kill last",
                "expect --code 4 -- local kill follower --deadline 100ms",
                "queue push jobs c; work jobs --count 1 -- '"
                        + FtqCommand.in(user).program() + "' local link");

        Ended ended = FtqCommand.in(user)
                .with("FTQ_CONNECT", "127.0.0.1:1")
                .run("--connect", "127.0.0.1:1", "--only", "n7", "-f", script);

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.err())
                .contains("line 6: this shell has a temporary cluster")
                .contains("line 7: the temporary cluster of this shell is a Raft cluster")
                .contains("line 8: 'last' is the node that");
        assertThat(ftq.done("use")).startsWith("127-0-0-1-1\tyes\t").hasLineCount(1);
        assertThat(processes()).isEmpty();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aLoadThatIsNotCheckedFailsAndOnlyTheLogsStay() throws IOException {
        Ended ended = ftq.run("-f", script(GROUP + 1, "load start; load wait 1", "sequencer local pause 0"));

        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.err()).contains("without 'load check'", "its logs are kept in " + temporary);
        assertThat(processes()).isEmpty();
        try (Stream<Path> left = Files.walk(temporary)) {
            assertThat(left.filter(Files::isRegularFile)).singleElement().matches(log -> log.endsWith("0/member.log"));
        }
    }

    @Test
    void aLoadIsJudged() throws IOException {
        Ended ended = ftq.run(
                "-f",
                script(
                        GROUP + 1,
                        "load start -o json; load wait 10 -o json; load check -o json",
                        "expect '' -- queue list",
                        "load start --rate 100; load wait 1",
                        "sequencer local pause 0",
                        "-load wait 20 --deadline 100ms",
                        "sequencer local resume last",
                        "-load check --max-pause 10ms",
                        "load start --clients 1; queue pause --id 3; load wait 5; queue purge --id 3 --yes",
                        "queue resume --id 3",
                        "load check"));

        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.err())
                .containsPattern("line 6: only \\d+ of 20 pushes were confirmed within 100ms")
                .containsPattern("line 8: no push was confirmed for \\d+ ms .*; --max-pause allows 10ms")
                .containsPattern("line 11: item \\d+ is lost: its push was confirmed, but it was never delivered")
                .doesNotContain("--from-line");
        assertThat(ended.out()).containsPattern("\nlongest pause after 'pause member 0': \\d{2,} ms\n");
        List<String> json =
                ended.out().lines().filter(line -> line.startsWith("{")).toList();
        assertThat(json.get(2)).contains("\"passed\":true", "\"wrong\":0");
        JsonNames.check("load start", json.get(0));
        JsonNames.check("load wait", json.get(1));
        JsonNames.check("load check", json.get(2));
        JsonNames.check("test", ftq.done("test", script("expect -- version"), "-o", "json"));
    }

    @Test
    void controlCEndsPausedProcessesToo() throws Exception {
        Process test = startWithPausedMember();
        assertThat(new ProcessBuilder("sh", "-c", "kill -s INT " + test.pid())
                        .start()
                        .waitFor())
                .isZero();
        await().until(() -> !test.isAlive());

        assertThat(test.exitValue()).isEqualTo(130);
        assertThat(Files.readString(home.resolve("output"))).endsWith("0 passed, 1 failed\nftq: interrupted\n");
        assertThat(home.resolve("test.html")).content().contains(">Interrupted<", "s: pause member 1", "s: sleep 5m");
        assertThat(processes()).isEmpty();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void afterAKillTheRunningProcessesEndAndTheNextStartRemovesTheRest() throws Exception {
        Process test = startWithPausedMember();
        ftq.done("-e", GROUP + 1);
        assertThat(processes()).as("those of a shell that lives").hasSize(2);

        test.destroyForcibly().waitFor();
        assertThat(home.resolve("report.xml")).content().contains("failures=\"1\"", "has not finished");
        assertThat(home.resolve("test.html")).content().contains(">Interrupted<", "has not finished");
        await().until(() -> processes().size() == 1);
        ftq.done("-e", GROUP + 1);

        assertThat(processes()).isEmpty();
        assertThat(temporary).isEmptyDirectory();
    }

    private Process startWithPausedMember() throws IOException {
        String script = script(GROUP + 2, "load start", "sequencer local pause 1", "sleep 5m");
        Path output = home.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        FtqCommand.in(user).program().toString(),
                        "test",
                        script,
                        "--echo",
                        "--junit",
                        home.resolve("report.xml").toString(),
                        "--report",
                        home.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        user.applyTo(command.environment());
        Process test = command.start();
        await().failFast(() -> !test.isAlive())
                .until(() -> Files.readString(output).contains("ftq> sleep"));
        return test;
    }

    private String script(String... lines) throws IOException {
        return Files.write(home.resolve("test.ftq"), List.of(lines)).toString();
    }

    /** Finds them by the directory in their arguments, since a process that is left has another parent. */
    private List<ProcessHandle> processes() {
        return InterruptedDemoIT.nodesIn(temporary).toList();
    }
}
