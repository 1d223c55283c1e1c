package org.ftqueue.wire;

import java.util.regex.Pattern;

/** Bytes that are not what the protocol says. The message is one line that names the field. */
public final class WireException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    /** @param message may quote what was read, whose control characters are replaced */
    public WireException(String message) {
        super(CONTROL.matcher(String.valueOf(message)).replaceAll("?"));
    }
}
