package org.ftqueue.shell.interactive;

import java.util.regex.Pattern;
import org.jline.reader.LineReader;
import org.jline.reader.impl.DefaultHighlighter;
import org.jline.utils.AttributedString;

/**
 * Draws the line that is being typed, with a replacement for each control character that a completion has inserted. JLine's own
 * highlighter would also drop combining characters.
 */
final class MaskedControls extends DefaultHighlighter {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]");

    @Override
    public AttributedString highlight(LineReader reader, String line) {
        return new AttributedString(CONTROL.matcher(line).replaceAll("\uFFFD"));
    }
}
