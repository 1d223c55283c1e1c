package org.ftqueue.lab.clock.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.lab.clock.MachineNames;

/** The other end of a {@link MachineProgram}. What it says goes to a queue that the handles of a run share. */
final class MachineHandle {
    private static final int STOP_SECONDS = 5;

    /** A process ends with this and the number of the signal that ended it. */
    private static final int SIGNAL_BASE = 128;

    private final int machine;
    private final Process process;
    private volatile String lastWords = "it printed nothing";
    private volatile boolean ended;

    /**
     * One thing that a machine said.
     *
     * @param line null when it says nothing any more
     */
    record Said(MachineHandle by, String line) {}

    MachineHandle(int machine, ProcessBuilder builder, BlockingQueue<Said> said) throws IOException {
        this.machine = machine;
        this.process = builder.redirectErrorStream(true).start();
        DaemonThreads.start("machine " + name(), () -> read(said));
    }

    private void read(BlockingQueue<Said> said) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.equals(MachineProgram.PREFIX + MachineProgram.ENDED)) {
                    ended = true;
                } else if (line.startsWith(MachineProgram.PREFIX)) {
                    said.add(new Said(this, line.substring(MachineProgram.PREFIX.length())));
                } else if (!line.isBlank()) {
                    lastWords = line.replaceFirst("^ftq: ", "");
                }
            }
        } catch (IOException closed) {
            // The same as the end.
        }
        said.add(new Said(this, null));
    }

    int machine() {
        return machine;
    }

    String name() {
        return MachineNames.name(machine);
    }

    /** It said that it made its run to the end, or until it was told to stop. */
    boolean hasEnded() {
        return ended;
    }

    void tell(String line) throws IOException {
        OutputStream input = process.getOutputStream();
        input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /** A signal has ended it. */
    boolean wasKilled() {
        return !process.isAlive() && process.exitValue() > SIGNAL_BASE;
    }

    /** Why a machine that says nothing any more went away. */
    ProcessExit death() throws InterruptedException {
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        int code = process.exitValue();
        String how = code > SIGNAL_BASE ? "it was killed by signal " + (code - SIGNAL_BASE) : lastWords;
        return new ProcessExit(machine, code, how);
    }

    /** Ends it, its log written. */
    void stop() {
        try {
            process.getOutputStream().close();
        } catch (IOException gone) {
            // It has ended.
        }
    }

    /** Ends it, whatever it does. */
    void kill() {
        process.destroyForcibly();
    }

    /** Returns when a killed one writes nothing any more, also on a thread that was interrupted. */
    void awaitEnd() {
        process.onExit()
                .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
