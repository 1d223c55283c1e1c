package org.ftqueue.shell.recording;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Redaction;
import org.ftqueue.shell.render.Visible;
import org.ftqueue.shell.repl.OpCodeLine;

/** Makes a line fit for a file that a CI server publishes: without secrets, with visible control characters, and short. Thread-safe. */
public final class SafeText {
    private static final int MAX_CHARS = 1_000;

    /** A shorter value, such as {@code true}, would hide ordinary words. */
    private static final int SHORTEST_SECRET = 8;

    private static final Pattern SECRET_VARIABLE =
            Pattern.compile("(?i)password|passwd|passphrase|secret|token|credential|_key$");

    /** The lines of a private key come one by one, without its first line. A digest in hexadecimal has letters of one case. */
    private static final Pattern LINE_OF_KEY =
            Pattern.compile("(?<![A-Za-z0-9+/])(?=[^A-Z]{0,63}[A-Z])(?=[^a-z]{0,63}[a-z])[A-Za-z0-9+/]{60,}+=*+$");

    /** The last line of a key can be short. */
    private static final Pattern END_OF_KEY = Pattern.compile("^([ |]*+)[A-Za-z0-9+/]++=*+$");

    /** The longest first, since one may contain another. */
    private final List<String> secrets;

    /** Also hides the values of those environment variables whose names mark a secret. */
    public SafeText(Map<String, String> variables) {
        secrets = variables.entrySet().stream()
                .filter(variable -> SECRET_VARIABLE.matcher(variable.getKey()).find())
                .flatMap(variable -> variable.getValue().lines())
                .map(String::strip)
                .filter(value -> value.length() >= SHORTEST_SECRET)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Returns successive lines, each as {@link #of(String)} does. It also hides the short last line of a key. */
    public List<String> of(List<String> lines) {
        List<String> safe = new ArrayList<>();
        boolean inKey = false;
        for (String line : lines) {
            Matcher end = END_OF_KEY.matcher(line);
            safe.add(inKey && end.matches() ? end.group(1) + Redaction.TAKEN : of(line));
            inKey = LINE_OF_KEY.matcher(line).find();
        }
        return safe;
    }

    String of(String line) {
        String text = line;
        for (String secret : secrets) {
            text = text.replace(secret, Redaction.TAKEN);
        }
        text = LINE_OF_KEY.matcher(text).replaceAll(Redaction.TAKEN);
        String hidden = Redaction.of(Secrets.hide(OpCodeLine.withoutPassword(text)));
        return Fitting.cut(Visible.line(hidden.replace("\t", "    ")), MAX_CHARS);
    }
}
