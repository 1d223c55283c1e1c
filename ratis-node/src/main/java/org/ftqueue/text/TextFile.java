package org.ftqueue.text;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads a file that FTQueue wrote and that an editor or a spreadsheet may have saved again. Unlike {@link TextLines} it refuses
 * nothing, because a killed writer may have left half a character.
 */
public final class TextFile {

    private TextFile() {}

    /**
     * Returns the text of a file in UTF-8, or in UTF-16 with a byte-order mark: without the mark, with line feeds as line ends,
     * and without blank lines at its end. Other bytes become U+FFFD. Also works on an interrupted thread.
     */
    public static String read(Path file) throws IOException {
        byte[] bytes;
        // Not a channel, which an interrupt closes.
        try (InputStream in = new FileInputStream(file.toFile())) {
            bytes = in.readAllBytes();
        }
        boolean utf16 = bytes.length > 1 && ((bytes[0] == -1 && bytes[1] == -2) || (bytes[0] == -2 && bytes[1] == -1));
        String decoded = new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        String text = decoded.substring(decoded.startsWith("\uFEFF") ? 1 : 0)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
        int lastEnd = text.indexOf('\n', text.stripTrailing().length());
        return lastEnd < 0 ? text : text.substring(0, lastEnd + 1);
    }
}
