package org.ftqueue.shell.command.work;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.ftqueue.internal.worker.EnvironmentSecrets;
import org.ftqueue.text.ErrorSummary;

/** Passes a program's standard error on, and keeps its error and its end for the item's failure. For one thread. */
final class ErrorTail implements Printed {
    /** Leaves room for the exit code or the timeout in a stored reason. */
    static final int MOST_BYTES = 900;

    /** More than is stored, so that a secret is found also if the stored part begins in it. */
    private static final int KEPT_BYTES = 8 << 10;

    /** Leaves some space for the end. */
    private static final int MOST_SUMMARY_BYTES = 800;

    private final Printed next;
    private final EnvironmentSecrets secrets;
    private final ErrorSummary summary = ErrorSummary.ofProgram();

    /** The beginning of the line that has not ended yet. */
    private final ByteBuffer line = ByteBuffer.allocate(KEPT_BYTES);

    private byte[] kept = new byte[0];

    ErrorTail(Printed next, EnvironmentSecrets secrets) {
        this.next = next;
        this.secrets = secrets;
    }

    @Override
    public void add(byte[] bytes, int count) throws ProgramFailure {
        int fresh = Math.min(count, KEPT_BYTES);
        int old = Math.min(kept.length, KEPT_BYTES - fresh);
        byte[] joined = Arrays.copyOfRange(kept, kept.length - old, kept.length + fresh);
        System.arraycopy(bytes, count - fresh, joined, old, fresh);
        kept = joined;
        for (int i = 0; i < count; i++) {
            if (bytes[i] == '\n' || bytes[i] == '\r') {
                endLine();
            } else if (line.hasRemaining()) {
                line.put(bytes[i]);
            }
        }
        next.add(bytes, count);
    }

    @Override
    public void end() {
        next.end();
    }

    private void endLine() {
        String text = new String(line.array(), 0, line.position(), StandardCharsets.UTF_8);
        summary.read(withoutSecrets(text, 0, Math.min(text.length(), MOST_BYTES)));
        line.clear();
    }

    /** Returns at most {@link #MOST_BYTES}: the end, and before it the error if the end lacks that. Bytes that are not UTF-8 become U+FFFD. */
    String text() {
        endLine();
        String end = last(MOST_BYTES);
        if (!summary.hasError() || ErrorSummary.ofProgram().read(end).line().equals(summary.line())) {
            return end;
        }
        byte[] error = summary.line().getBytes(StandardCharsets.UTF_8);
        int length = nextCharacter(error, Math.min(error.length, MOST_SUMMARY_BYTES));
        return new String(error, 0, length, StandardCharsets.UTF_8)
                + ErrorSummary.OMISSION
                + last(MOST_BYTES - length - ErrorSummary.OMISSION.length());
    }

    private String last(int mostBytes) {
        String all = new String(kept, StandardCharsets.UTF_8).strip();
        int from = Math.max(0, all.length() - mostBytes);
        String text = withoutSecrets(all, from, all.length());
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (from == 0 && utf8.length <= mostBytes) {
            return text;
        }
        int start = nextCharacter(utf8, Math.max(0, utf8.length - mostBytes + "...".length()));
        return "..." + new String(utf8, start, utf8.length - start, StandardCharsets.UTF_8);
    }

    private static int nextCharacter(byte[] utf8, int from) {
        int at = from;
        while (at < utf8.length && (utf8[at] & 0xC0) == 0x80) {
            at++;
        }
        return at;
    }

    /** The cut comes first: replacements shorten the text, and would bring a secret into view of which only a part was kept. */
    private String withoutSecrets(String all, int from, int end) {
        return secrets.hide(all, from, end, EnvironmentSecrets.HIDDEN);
    }
}
