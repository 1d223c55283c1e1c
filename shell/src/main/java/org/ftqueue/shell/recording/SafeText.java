package org.ftqueue.shell.recording;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.internal.worker.EnvironmentSecrets;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Redaction;
import org.ftqueue.shell.render.Visible;
import org.ftqueue.shell.repl.OpCodeLine;

/** Makes a line fit for a log or a file that a CI server publishes: without secrets, with visible control characters, and short. Thread-safe. */
public final class SafeText {
    private static final int MAX_CHARS = 1_000;

    /** A line with the largest job stays whole. */
    private static final int MAX_STREAMED_BYTES = 8 << 20;

    /** The lines of a private key come one by one, without its first line. A digest in hexadecimal has letters of one case. */
    private static final Pattern LINE_OF_KEY =
            Pattern.compile("(?<![A-Za-z0-9+/])(?=[^A-Z]{0,63}[A-Z])(?=[^a-z]{0,63}[a-z])[A-Za-z0-9+/]{60,}+=*+$");

    /** The last line of a key can be short. */
    private static final Pattern END_OF_KEY = Pattern.compile("^([ |]*+)[A-Za-z0-9+/]++=*+$");

    private final EnvironmentSecrets secrets;

    /** Also hides the secrets among these environment variables. */
    public SafeText(Map<String, String> variables) {
        secrets = EnvironmentSecrets.in(variables);
    }

    /** Returns successive lines, each as {@link #of(String)} does. It also hides the short last line of a key. */
    public List<String> of(List<String> lines) {
        Successive each = new Successive();
        return lines.stream().map(line -> fitted(each.withoutSecrets(line))).toList();
    }

    String of(String line) {
        return fitted(withoutSecrets(line));
    }

    /** Returns a thread-safe stream that prints whole lines without secrets. Closing it prints the rest, and leaves {@code out} open. */
    public PrintStream streamTo(PrintStream out) {
        Successive each = new Successive();
        return LineStream.of(MAX_STREAMED_BYTES, line -> {
            out.print(each.withoutSecrets(line) + "\n");
            out.flush();
        });
    }

    private String withoutSecrets(String line) {
        String text = LINE_OF_KEY.matcher(secrets.hide(line, Redaction.TAKEN)).replaceAll(Redaction.TAKEN);
        return Redaction.of(Secrets.hide(OpCodeLine.withoutPassword(text)));
    }

    private static String fitted(String line) {
        return Fitting.cut(Visible.line(line.replace("\t", "    ")), MAX_CHARS);
    }

    /** The lines of one source, in their order. */
    private final class Successive {
        private boolean inKey;

        String withoutSecrets(String line) {
            Matcher end = END_OF_KEY.matcher(line);
            String safe = inKey && end.matches() ? end.group(1) + Redaction.TAKEN : SafeText.this.withoutSecrets(line);
            inKey = LINE_OF_KEY.matcher(line).find();
            return safe;
        }
    }
}
