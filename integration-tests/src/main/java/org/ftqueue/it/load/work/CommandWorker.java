package org.ftqueue.it.load.work;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.it.load.UserThreads;

/**
 * {@code ftq work} from one queue to the next, with a program of the system for each item. It is killed all the time, with items in
 * its hands, and started again.
 */
public final class CommandWorker implements UserThreads.User {
    private static final int SHORTEST_LIFE_MILLIS = 3_000;
    private static final int LONGEST_LIFE_MILLIS = 30_000;

    private final ProcessBuilder command;
    private volatile Process process;

    /**
     * @param ftq     the command line up to {@code work}
     * @param program gets an item on its standard input, and prints what comes of it
     */
    public CommandWorker(List<String> ftq, Label from, Label to, List<String> program) {
        List<String> line = new ArrayList<>(ftq);
        line.addAll(List.of("work", from.toString(), "--to", to.toString(), "--parallel", "4", "--lease", "5s", "--"));
        line.addAll(program);
        this.command = new ProcessBuilder(line)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
    }

    @Override
    public void step(SplittableRandom random) throws InterruptedException {
        try {
            process = command.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            process.waitFor(random.nextInt(SHORTEST_LIFE_MILLIS, LONGEST_LIFE_MILLIS), TimeUnit.MILLISECONDS);
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly();
        }
    }
}
