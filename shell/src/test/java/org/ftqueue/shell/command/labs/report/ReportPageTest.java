package org.ftqueue.shell.command.labs.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.shell.app.ProgramListener.Cause;
import org.ftqueue.shell.command.test.TestRun;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.recording.NodeSample;
import org.ftqueue.shell.recording.RecordedShell;
import org.ftqueue.shell.recording.Recorder;
import org.ftqueue.shell.recording.Span;
import org.junit.jupiter.api.Test;

/** Reports of made-up recordings. */
class ReportPageTest {
    private static final Pattern TAG = Pattern.compile("</?([^ >/]*)");

    private long nowMillis;
    private final Recorder recorder = new Recorder(() -> nowMillis, Map.of("SHOP_DB_PASSWORD", "correct horse"));

    private String page(String... transcript) {
        int code = transcript.length == 0 ? 0 : 1;
        return ReportPage.of(
                new TestRun(
                        Path.of("a.ftq"),
                        0,
                        code,
                        Duration.ofMillis(nowMillis),
                        List.of(transcript),
                        OptionalLong.of(7)),
                recorder);
    }

    private void count(long index, long ready, long acknowledged, long failed, long dead) {
        QueueDetails queue = new QueueDetails(
                new QueueSummary(1, Label.of("jobs"), ready, 0, 0, 0),
                0,
                0,
                0,
                0,
                QueueOptions.DEFAULT,
                QueueTraffic.UNKNOWN,
                QueueSettings.DEFAULT,
                new QueueOutcomes(acknowledged, failed, dead, 0, 0, 0, 0),
                0,
                0,
                0,
                0);
        recorder.counted(index, new QueueDetails.Page(List.of(queue), 1, false));
    }

    @Test
    void theVerdictAndItsCauseComeFirst() {
        List.of(
                        "ftq> expect 1 -- x",
                        "ftq: a.ftq, line 1: wrong output: x",
                        "  expected: 1",
                        "  actual:   2",
                        "ftq: more")
                .forEach(recorder::printed);

        assertThat(page("ftq: a.ftq, line 1: wrong output: x"))
                .containsSubsequence(
                        ">Failed</span> a.ftq",
                        "seed 7",
                        ">a.ftq, line 1: wrong output: x</p><pre>expected: 1\nactual:   2</pre>",
                        "ftq test --seed 7 a.ftq",
                        "Commands and events");
    }

    @Test
    void jobsAreCountedForEachSecondFromTheNewestReplica() {
        count(10, 50, 1_000, 100, 0);
        nowMillis = 1_500;
        count(20, 20, 1_030, 104, 1);
        count(15, 40, 1_010, 100, 0);
        nowMillis = 2_100;
        count(30, 5, 1_045, 104, 1);

        assertThat(page())
                .contains("45 finished, 3 redelivered, 1 dead-lettered, 5 unfinished")
                .contains(
                        "\"1 s: 30 finished\"",
                        "\"2 s: 15 finished\"",
                        "\"1 s: 3 redelivered\"",
                        "\"0 s: 50 unfinished\"");
    }

    @Test
    void aFaultLastsUntilItsRepairAndASilentNodeHasNoRole() {
        recorder.sampled(new NodeSample("n1", Span.Kind.LEADER, 1, 5, 5, 1));
        nowMillis = 500;
        recorder.began(Fault.of(Fault.Kind.PAUSED, "pause", "n1"));
        nowMillis = 1_000;
        recorder.sampled(new NodeSample("n2", Span.Kind.LEADER, 2, 6, 6, 2));
        nowMillis = 1_500;
        recorder.sampled(new NodeSample("n2", Span.Kind.LEADER, 2, 6, 6, 2));
        nowMillis = 3_000;
        recorder.repaired(Fault.Kind.NETWORK, List.of("n1"));
        nowMillis = 4_000;
        recorder.repaired(Fault.Kind.PAUSED, List.of("n1"));

        assertThat(page())
                .contains("0.00–0.50 s: leader, term 1", "0.50–4.00 s: pause n1", "1.00–1.50 s: leader, term 2")
                .contains("n2 leads in term 2", "n1 is resumed")
                .doesNotContain("is healed");
    }

    @Test
    void theRestartOfADeadNodeIsOnlyARepair() {
        recorder.began(Fault.of(Fault.Kind.DOWN, "kill", "n1"));
        nowMillis = 2_000;
        recorder.began(Fault.of(Fault.Kind.DOWN, "restart", "n1"));
        recorder.repaired(Fault.Kind.DOWN, List.of("n1"));
        nowMillis = 3_000;

        assertThat(page()).contains("0.00–2.00 s: kill n1", "n1 runs again").doesNotContain("restart n1");
    }

    @Test
    void aProgramThatFailsAndIsRestartedShows() {
        recorder.started("worker", 1);
        nowMillis = 1_000;
        recorder.printed("worker", "KeyError");
        recorder.exited("worker", 3, Cause.FAILED_AND_RESTARTS);
        nowMillis = 1_500;
        recorder.started("worker", 2);
        nowMillis = 2_000;

        assertThat(page())
                .contains("0.00–1.00 s: running", "1.00–1.50 s: exited with code 3", "1.50–2.00 s: restarted")
                .containsSubsequence(
                        "Output of worker", "KeyError", "worker exited with code 3", "worker was restarted");
    }

    /** Puts the text wherever a user's text can go, and returns the page. */
    private String pageWith(String text) {
        recorder.printed("ftq> echo " + text);
        recorder.printed(text);
        recorder.ran("echo " + text, 0, 0);
        recorder.started("worker", 1);
        recorder.printed("worker", text);
        recorder.began(Fault.of(Fault.Kind.NETWORK, "isolate", text));
        nowMillis += 1_000;
        return page("ftq: " + text);
    }

    @Test
    void outputStaysText() {
        PrintStream out = RecordedShell.output(recorder);
        out.writeBytes(new byte[] {'b', 'a', 'd', (byte) 0xff, (byte) 0xc3, '\n'});

        String page = pageWith("</script></style></li><img src=x onerror=\"a()\">&amp;\u001b[31m\u0000\r\u202e");

        assertThat(TAG.matcher(page).results().map(tag -> tag.group(1))).doesNotContain("script", "img");
        assertThat(page)
                .containsOnlyOnce("</style>")
                .doesNotContain("onerror=\"", "\u001b", "\u0000", "\r", "\u202e")
                .contains("&lt;/script&gt;", "&amp;amp;\\u001b[31m\\u0000\\r\\u202e", "bad\uFFFD\uFFFD")
                .contains("default-src &#39;none&#39;");
    }

    @Test
    void secretsStayOut() {
        String digest = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
        recorder.started("worker", 1);
        for (String line : List.of(
                "connecting to postgresql://shop:hunter2@db/shop",
                "AWS_SECRET_ACCESS_KEY=hunter2",
                "Authorization: Bearer hunter2",
                "login with correct horse",
                "2|Ben|hunter2",
                "-----BEGIN PRIVATE KEY-----",
                "hunter2" + "Ab9/".repeat(14) + "x",
                "hunter2Ab9/A==",
                "-----END PRIVATE KEY-----",
                digest)) {
            recorder.printed("worker", line);
        }

        assertThat(pageWith("chat create ann --password hunter2"))
                .doesNotContain("hunter2", "correct horse")
                .contains(digest);
    }

    /** A quote takes six bytes in the page. */
    @Test
    void tenCrowdedMinutesTakeLessThanTwoMegabytes() {
        String text = "\"".repeat(150);
        for (int program = 0; program < 50; program++) {
            recorder.started("p" + program, 1);
        }
        for (long step = 0; step < 1_200; step++) {
            nowMillis = step * 500;
            recorder.printed("ftq> echo " + text);
            recorder.ran("echo " + text, nowMillis - 100, 0);
            recorder.printed("p" + step % 3, "line " + step + text);
            recorder.began(Fault.of(Fault.Kind.NETWORK, "isolate " + step + text, "n" + step % 9));
            recorder.sampled(new NodeSample("n" + step % 9, Span.Kind.LEADER, step, step * 2, step * 2, step));
            count(step, 1_000_000, step * 1_000_000, step * 200_000, step * 100_000);
        }
        for (int line = 0; line < 100_000; line++) {
            recorder.printed("p0", "flood " + line);
        }
        recorder.printed("p1", "é".repeat(3_000_000));

        String page = page();

        assertThat(page.getBytes(StandardCharsets.UTF_8).length).isLessThan(2_000_000);
        assertThat(page)
                .contains(
                        "line 0&quot;",
                        "flood 99999<",
                        "bars are left out",
                        "lanes of nodes, links or programs are left out")
                .contains("Only the output of the first 20 programs was recorded.");
        String flooded = page.substring(page.indexOf("Output of p0"), page.indexOf("Output of p1"));
        long shown =
                Pattern.compile("class=\"output\"").matcher(flooded).results().count();
        assertThat(flooded).contains(String.format(Locale.ROOT, "%,d lines are left out", 100_400 - shown));
    }
}
