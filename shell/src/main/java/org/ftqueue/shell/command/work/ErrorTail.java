package org.ftqueue.shell.command.work;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.regex.Pattern;
import org.ftqueue.tls.AccessKey;

/** Passes a program's standard error on, and keeps its end for the item's failure. For one thread. */
final class ErrorTail implements Printed {
    /** Leaves room for the exit code or the timeout in a stored reason. */
    static final int MOST_BYTES = 900;

    /** More than is stored, so that a secret is found also if the stored part begins in it. */
    private static final int KEPT_BYTES = 8 << 10;

    private static final Pattern ACCESS_KEY = Pattern.compile(AccessKey.PREFIX + "[0-9a-f_]+");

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

    /** Returns the end as text of at most {@link #MOST_BYTES}, without access keys and these secrets. Bytes that are not UTF-8 become U+FFFD. */
    String text(Collection<String> secrets) {
        String all = new String(kept, StandardCharsets.UTF_8).strip();
        // The cut comes first: replacements shorten the text, and would bring a secret into view of which only the end
        // was kept.
        int from = Math.max(0, all.length() - MOST_BYTES);
        BitSet secret = find(secrets, all);
        StringBuilder text = new StringBuilder();
        for (int i = from; i < all.length(); i++) {
            if (!secret.get(i)) {
                text.append(all.charAt(i));
            } else if (i == from || !secret.get(i - 1)) {
                text.append("[secret]");
            }
        }
        byte[] utf8 = text.toString().getBytes(StandardCharsets.UTF_8);
        if (from == 0 && utf8.length <= MOST_BYTES) {
            return text.toString();
        }
        int start = Math.max(0, utf8.length - MOST_BYTES + "...".length());
        while ((utf8[start] & 0xC0) == 0x80) {
            start++;
        }
        return "..." + new String(utf8, start, utf8.length - start, StandardCharsets.UTF_8);
    }

    /** Returns the positions of access keys and of each line of these secrets, since a program may join or indent the lines. */
    private static BitSet find(Collection<String> secrets, String text) {
        BitSet found = new BitSet();
        ACCESS_KEY.matcher(text).results().forEach(key -> found.set(key.start(), key.end()));
        secrets.stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .forEach(line -> {
                    for (int at = text.indexOf(line); at >= 0; at = text.indexOf(line, at + 1)) {
                        found.set(at, at + line.length());
                    }
                });
        return found;
    }
}
