package org.ftqueue.shell.environment;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.text.TextException;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@link #readLine} be interrupted, which a read of standard input cannot. Another thread waits for each line, and after an interrupt the
 * next caller gets that line. Nothing is read before it is asked for. For one thread at a time.
 */
public final class InterruptibleLines extends BufferedReader {
    private final BufferedReader stream;
    private volatile @Nullable FutureTask<String> coming;

    private InterruptibleLines(BufferedReader stream) {
        super(stream);
        this.stream = stream;
    }

    /** Returns the reader itself if it can be interrupted already, since a second waiting thread would keep a line from it. */
    public static BufferedReader of(BufferedReader stream) {
        return stream instanceof InterruptibleLines ? stream : new InterruptibleLines(stream);
    }

    /** Throws {@link InterruptedIOException} if the thread is interrupted. */
    @Override
    public @Nullable String readLine() throws IOException {
        FutureTask<String> line = coming;
        if (line == null) {
            line = new FutureTask<>(stream::readLine);
            coming = line;
            DaemonThreads.start("ftq-standard-input", line);
        }
        try {
            String text = line.get();
            coming = null;
            return text;
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            coming = null;
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof TextException noText) {
                throw noText;
            }
            throw new IOException("cannot read standard input: " + cause.getMessage(), cause);
        }
    }
}
