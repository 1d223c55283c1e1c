package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.ftqueue.it.release.JsonNames;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code chaos} on real processes. {@code ChaosPlanTest} has the properties of all plans. */
@Tag("release")
class ChaosIT {
    private final Path home;
    private final String directory;
    private final InProcessFtq ftq;

    ChaosIT(@TempDir Path home) throws IOException {
        this.home = home.toRealPath();
        directory = this.home.resolve("cluster").toString();
        ftq = new InProcessFtq(UserEnvironment.at(this.home).with("TMPDIR", this.home.toString()));
    }

    @AfterEach
    void killWhatIsLeft() {
        InterruptedDemoIT.nodesIn(home).forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void aClusterLosesNothingAndRunsAgainAlsoAfterControlC() throws Exception {
        ftq.done("local", "start", "--dir", directory);
        Ended ended = ftq.run(
                "-f",
                script(
                        "load start --rate 20; load wait 1",
                        startOfProgramThatFailsOnce(),
                        "chaos --for 5s --seed 13",
                        "expect --within 30s --match '^start 3' -- app logs worker",
                        "expect false --field programs.isolated -- app status",
                        "load check",
                        "expect --within 30s -- cluster health"));

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out())
                .containsSubsequence("# chaos --for 5s --seed 13\n", "local kill leader\n", "local isolate leader\n")
                .containsPattern("longest pause after 'kill n.'")
                .contains("longest pause after 'app kill worker'");
        assertThat(ended.err()).contains("'worker' has exited by itself with an error once, and was restarted");

        FutureTask<Ended> chaos = new FutureTask<>(() -> ftq.run("chaos", "--for", "1h", "--seed", "9"));
        Thread thread = new Thread(chaos);
        thread.start();
        await().failFast(chaos::isDone).until(() -> ftq.done("local", "link").contains("cut"));
        thread.interrupt();

        assertThat(chaos.get().code()).as(chaos.get().err()).isEqualTo(130);
        assertThat(ftq.done("local", "link")).doesNotContain("cut");
        assertThat(ftq.done("local", "status").lines()).hasSize(3).allMatch(line -> line.endsWith("\trunning"));

        Ended refused = ftq.run("-e", "local pause n1; local link n2 n3 cut; chaos --for 1s");
        assertThat(refused.err()).contains("an earlier fault lasts; first run: local resume n1; local heal\n");
    }

    @Test
    void theLinesOfAGroupRunAsAScriptAndAFailedTestNamesItsSeed() throws Exception {
        ftq.done("sequencer", "local", "start", "--members", "2", "--dir", directory);
        ftq.done(
                "-f",
                script(
                        "load start; load wait 20",
                        "sequencer local disturb 1 --loss 100%",
                        "expect --code 3 -- load wait 20 --deadline 500ms",
                        "sequencer local heal 1",
                        "load wait 20; load check"));

        String first = underLoad("chaos --for 4s --seed 5");
        String lines = first.substring(first.indexOf("# chaos"), first.indexOf("pushes: "));
        assertThat(faultsOfLoad(first)).contains("disturb member 0, member 1", "app kill worker");
        assertThat(lines).contains("sequencer local pause ");
        assertThat(faultsOfLoad(underLoad(lines))).isEqualTo(faultsOfLoad(first));
        assertThat(ftq.done("sequencer", "local", "status").lines()).allMatch(line -> line.endsWith("\trunning"));

        String failing = script("chaos --for 1s", "expect 1 -- echo 2");
        Path junit = home.resolve("report.xml");
        Ended test = ftq.run(
                "test", failing, "--dir", directory, "--repeat", "2", "--junit", junit.toString(), "-o", "json");
        List<String> seeds = all("\"seed\":([0-9]+)", test.out());
        assertThat(seeds).hasSize(2).doesNotHaveDuplicates();
        for (String seed : seeds) {
            String rerun = "ftq test --seed " + seed + " ";
            assertThat(test.out()).contains("\"rerun\":\"" + rerun);
            assertThat(test.err()).contains("# chaos --for 1s --seed " + seed, "to repeat these faults: " + rerun);
            assertThat(junit).content().containsPattern("message=\"[^\"]*to repeat these faults: " + rerun);
        }
        String json = ftq.run("test", "--seed", "5", script("chaos --for 1s -o json"), "--dir", directory, "--echo")
                .err();
        assertThat(json).contains("\"seed\":5", "# chaos --for 1s --seed 5");
        JsonNames.check("chaos", json.substring(json.indexOf('{')));
    }

    private String underLoad(String lines) throws IOException {
        return ftq.done(
                "-f",
                script(
                        "load start --rate 20; load wait 1",
                        startOfProgramThatFailsOnce(),
                        lines,
                        "load check",
                        "cluster verify"));
    }

    /** It fails at its second start, which is the first by {@code chaos}. */
    private String startOfProgramThatFailsOnce() throws IOException {
        Path starts = Files.writeString(home.resolve("starts"), "");
        return "app start worker -- sh -c 'echo >> \"$0\"; n=$(wc -l < \"$0\"); echo start $n;"
                + " [ $n = 2 ] && exit 3; exec sleep 600' '" + starts
                + "'; expect --within 30s --match start -- app logs worker";
    }

    private static List<String> faultsOfLoad(String output) {
        return all("longest pause after '(.*)'", output);
    }

    private static List<String> all(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private String script(String... lines) throws IOException {
        return Files.write(home.resolve("test.ftq"), List.of(lines)).toString();
    }
}
