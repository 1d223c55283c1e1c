package org.ftqueue.shell.render;

import java.io.IOException;
import java.io.Writer;

/** Escapes the hidden characters that JSON allows in a string, such as U+009B and U+202E. The JSON keeps its meaning. For one thread. */
final class VisibleWriter extends Writer {
    private final Writer out;

    VisibleWriter(Writer out) {
        this.out = out;
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        out.write(Visible.lines(new String(text, offset, length)));
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
