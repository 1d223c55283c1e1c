package org.ftqueue.shell.command.work;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;

/** Passes a program's standard error on, and keeps its end for the item's failure. For one thread. */
final class ErrorTail implements Printed {
    /** Leaves room for the exit code or the timeout in a stored reason. */
    static final int MOST_BYTES = 900;

    /** More than is stored, so that a private key is found whole. */
    private static final int KEPT_BYTES = 8 << 10;

    private final Printed next;
    private byte[] kept = new byte[0];

    ErrorTail(Printed next) {
        this.next = next;
    }

    @Override
    public void add(byte[] bytes, int count) throws ProgramFailure {
        int fresh = Math.min(count, KEPT_BYTES);
        int old = Math.min(kept.length, KEPT_BYTES - fresh);
        byte[] joined = Arrays.copyOfRange(kept, kept.length - old, kept.length + fresh);
        System.arraycopy(bytes, count - fresh, joined, old, fresh);
        kept = joined;
        next.add(bytes, count);
    }

    @Override
    public void end() {
        next.end();
    }

    /** Returns the end as text of at most {@link #MOST_BYTES}, without these secrets. Bytes that are not UTF-8 become U+FFFD. */
    String text(Collection<String> secrets) {
        String text = new String(kept, StandardCharsets.UTF_8);
        for (String secret : secrets) {
            text = secret.isBlank() ? text : text.replace(secret.strip(), "[secret]");
        }
        byte[] utf8 = text.strip().getBytes(StandardCharsets.UTF_8);
        if (utf8.length <= MOST_BYTES) {
            return text.strip();
        }
        int start = utf8.length - MOST_BYTES + "...".length();
        while ((utf8[start] & 0xC0) == 0x80) {
            start++;
        }
        return "..." + new String(utf8, start, utf8.length - start, StandardCharsets.UTF_8);
    }
}
