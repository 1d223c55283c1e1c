package org.ftqueue.shell.environment;

import java.nio.charset.Charset;

/** Reads the value of {@code --encoding}. */
public final class Encodings {
    private Encodings() {}

    /** Returns the encoding with this name, or throws a {@link Failure}. */
    public static Charset named(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            throw Failure.usage("'" + name + "' is not an encoding; examples are utf-8, windows-1250 and shift_jis");
        }
    }
}
