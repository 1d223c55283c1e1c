package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.DaemonThreads;

/** The other end of a {@link MemberProgram}. */
final class MemberProcess implements AutoCloseable {
    /** The end of what it says. */
    private static final String ENDED = "";

    private final String name;
    private final Process process;
    private final PrintStream input;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private volatile String lastWords = "it printed nothing";

    MemberProcess(String name, ProcessBuilder builder) throws IOException {
        this.name = name;
        this.process = builder.redirectErrorStream(true).start();
        this.input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        DaemonThreads.start(name, this::read);
    }

    private void read() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(MemberProgram.PREFIX)) {
                    lines.add(line.substring(MemberProgram.PREFIX.length()));
                } else if (!line.isBlank()) {
                    lastWords = line;
                }
            }
        } catch (IOException closed) {
            // The same as the end.
        }
        lines.add(ENDED);
    }

    void tell(String line) {
        input.println(line);
    }

    /**
     * The rest of the next line, which begins so.
     *
     * @throws IOException if the process ends, or says nothing in time
     */
    String await(String beginning, int seconds) throws IOException, InterruptedException {
        String line = lines.poll(seconds, TimeUnit.SECONDS);
        if (line == null) {
            throw new IOException(name + " did not say '" + beginning.strip() + "' within " + seconds + " s");
        }
        if (line.equals(ENDED) || !line.startsWith(beginning)) {
            throw new IOException(name + " ended: " + lastWords);
        }
        return line.substring(beginning.length());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
