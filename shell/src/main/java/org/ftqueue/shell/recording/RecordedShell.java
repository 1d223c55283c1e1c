package org.ftqueue.shell.recording;

import java.io.PrintStream;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.repl.LineRunner;

/** Feeds a {@link Recorder} with the commands, faults, programs and cluster of one shell. For the thread of the script. */
public final class RecordedShell implements AutoCloseable {
    private final Recorder recorder;
    private final Invocation shell;
    private final ClusterSampler sampler;
    private long commands;

    /** Begins to record the shell, before its first command. */
    public RecordedShell(Recorder recorder, Invocation shell) {
        this.recorder = recorder;
        this.shell = shell;
        this.sampler = new ClusterSampler(recorder);
        shell.state().tellFaults(recorder);
        shell.state().programs().listen(recorder);
    }

    /** Returns a thread-safe stream for the shell's output, which gives the recorder each line. */
    public static PrintStream output(Recorder recorder) {
        return LineStream.of(4 * Lines.MAX_LINE_CHARS, recorder::printed);
    }

    /** Returns a runner that records each command. In place of a command such as {@code source}, those that it runs are recorded. */
    public LineRunner recording(LineRunner runner) {
        return words -> {
            long number = ++commands;
            long fromMillis = recorder.now();
            int code = runner.run(words);
            if (commands == number) {
                recorder.ran(ShellWord.line(words), fromMillis, code);
            }
            followCluster();
            return code;
        };
    }

    private void followCluster() {
        ClusterChoice cluster;
        try {
            cluster = shell.cluster();
        } catch (RuntimeException none) {
            // The script needs no cluster, or its next command will report what is wrong.
            return;
        }
        sampler.follow(cluster);
    }

    /** Ends the timeline. Call it before the shell removes its cluster. */
    @Override
    public void close() {
        sampler.close();
        recorder.end();
    }
}
