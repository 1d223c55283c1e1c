package org.ftqueue.shell.interactive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedStyle;

/**
 * JLine's reader, which draws on signals only while it reads. Without that, a terminal that changes its size while Enter is
 * being obeyed gets the prompt and the line once more, and the answer behind it. It also knows the {@link UsualKeys}, works on a
 * terminal without a size, and can do without colours.
 */
final class LineOnTerminal extends LineReaderImpl {
    private final boolean colour;

    private LineOnTerminal(Terminal terminal, boolean colour) throws IOException {
        super(SizedTerminal.of(terminal), "ftq");
        this.colour = colour;
        Stream.of(EMACS, VIINS, VICMD).map(getKeyMaps()::get).forEach(UsualKeys::bindIn);
    }

    static LineOnTerminal of(Terminal terminal, boolean colour) {
        try {
            return new LineOnTerminal(terminal, colour);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** JLine takes an empty style for a missing one, so its variables cannot turn the colours of completion off. */
    @Override
    protected AttributedStyle getCompletionStyle(String name, String usual) {
        AttributedStyle built = super.getCompletionStyle(name, usual);
        return colour ? built : built.foregroundOff().backgroundOff();
    }

    /** The size is looked at again when the next line is begun. */
    @Override
    protected void handleSignal(Terminal.Signal signal) {
        // JLine clears "reading" under this lock, just before it goes to the next row.
        lock.lock();
        try {
            if (reading) {
                super.handleSignal(signal);
            }
        } finally {
            lock.unlock();
        }
    }
}
