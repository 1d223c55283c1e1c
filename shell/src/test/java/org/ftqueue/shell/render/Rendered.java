package org.ftqueue.shell.render;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/** What a result looks like when it is printed. */
public final class Rendered {
    private Rendered() {}

    public static String printed(Format format, Result result) {
        return printed(format, OptionalInt.empty(), result);
    }

    public static String printed(Format format, OptionalInt columns, Result result) {
        return new String(bytes(format, columns, result), StandardCharsets.UTF_8);
    }

    static byte[] bytes(Format format, OptionalInt columns, Result result) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new Output(new PrintStream(bytes, false, StandardCharsets.UTF_8), System.err, format, columns).print(result);
        return bytes.toByteArray();
    }
}
