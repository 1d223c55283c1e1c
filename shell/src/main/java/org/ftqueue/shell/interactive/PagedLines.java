package org.ftqueue.shell.interactive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.repl.LineRunner;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of a prompt, and sends long output to the {@link Pager}. The output of a command that may page is held until it fills the
 * screen, or the command ends. From then on it streams, so a long list needs no memory. Remarks and errors that follow held output are held
 * too, and are printed after the pager has ended. Commands may print from any thread.
 */
final class PagedLines implements LineRunner {
    private final Environment environment;
    private final Pager pager;
    private final Predicate<List<String>> mayPage;
    private final Results results;
    private final LineRunner runner;
    private final List<Held> held = new ArrayList<>();
    private final ByteArrayOutputStream heldResults = new ByteArrayOutputStream();
    private boolean holding;
    private Pager.@Nullable Run showing;

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Held(boolean isResult, byte[] bytes) {}

    /**
     * Makes the runner of the commands.
     *
     * @param mayPage accepts the words of a command whose output may be dropped unread
     */
    PagedLines(
            Environment environment,
            Pager pager,
            Predicate<List<String>> mayPage,
            Function<Environment, LineRunner> lines) {
        this.environment = environment;
        this.pager = pager;
        this.mayPage = mayPage;
        this.results = new Results(new Sink(true));
        this.runner = lines.apply(
                environment.withOutput(results, new PrintStream(new Sink(false), true, StandardCharsets.UTF_8)));
    }

    @Override
    public int run(List<String> words) {
        if (!pager.isOn() || !mayPage.test(words)) {
            return runner.run(words);
        }
        hold();
        try {
            return runner.run(words);
        } finally {
            release();
            results.forgetError();
        }
    }

    private synchronized void hold() {
        holding = true;
    }

    private synchronized void release() {
        if (showing != null) {
            showing.finish(environment.err());
        }
        for (Held part : held) {
            PrintStream stream = streamFor(part.isResult());
            stream.writeBytes(part.bytes());
            stream.flush();
        }
        held.clear();
        heldResults.reset();
        holding = false;
        showing = null;
    }

    private PrintStream streamFor(boolean isResult) {
        return isResult ? environment.out() : environment.err();
    }

    private synchronized void write(boolean isResult, byte[] bytes) throws IOException {
        if (!holding || (!isResult && heldResults.size() == 0)) {
            streamFor(isResult).writeBytes(bytes);
        } else if (!isResult) {
            held.add(new Held(false, bytes));
        } else if (showing != null) {
            showing.write(bytes);
        } else {
            held.add(new Held(true, bytes));
            heldResults.writeBytes(bytes);
            if (pager.isNeededFor(heldResults.toString(StandardCharsets.UTF_8))) {
                startPager();
            }
        }
    }

    private void startPager() throws IOException {
        // An abandoned command must not take the terminal.
        requireReader(true);
        held.removeIf(Held::isResult);
        Pager.Run started;
        try {
            started = pager.start();
        } catch (IOException e) {
            pager.turnOff(String.valueOf(e.getMessage()), environment.err());
            throw e;
        }
        showing = started;
        started.write(heldResults.toByteArray());
    }

    private void requireReader(boolean isResult) throws IOException {
        if (streamFor(isResult).checkError()) {
            throw new IOException("the output of this command is no longer read");
        }
    }

    private final class Sink extends OutputStream {
        private final boolean isResult;

        Sink(boolean isResult) {
            this.isResult = isResult;
        }

        @Override
        public void write(int oneByte) throws IOException {
            PagedLines.this.write(isResult, new byte[] {(byte) oneByte});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            PagedLines.this.write(isResult, Arrays.copyOfRange(bytes, offset, offset + length));
        }

        @Override
        public void flush() throws IOException {
            requireReader(isResult);
        }
    }

    /** Quitting the pager ends a command as a closed pipe does. The next command has a reader again. */
    private static final class Results extends PrintStream {
        Results(OutputStream sink) {
            super(sink, true, StandardCharsets.UTF_8);
        }

        void forgetError() {
            clearError();
        }
    }
}
