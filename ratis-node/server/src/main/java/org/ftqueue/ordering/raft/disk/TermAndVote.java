package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.env.DurableFiles;

/**
 * The two promises of a node that are no log entries, as {@code raft-meta} holds them.
 *
 * @param term     the highest that it has seen
 * @param votedFor whom it voted for in that term; empty if it did not vote
 */
public record TermAndVote(long term, String votedFor) {
    private static final Pattern COMMENT = Pattern.compile("#[\\x20-\\x7E]*");
    private static final Pattern VALUE = Pattern.compile("term=(?<term>\\d{1,18})|votedFor=(?<vote>n\\d+(\\.\\d+)?)?");

    /** Reads what the file holds, strictly: what Ratis would skip or misread is damage. */
    public static TermAndVote parse(Path file, byte[] bytes) throws DamagedFileException {
        long term = -1;
        String votedFor = null;
        int position = 0;
        // A comment that has lost its end, or got one in the middle, makes the next line look wrong.
        int certain = 0;
        for (String line : new String(bytes, StandardCharsets.ISO_8859_1).split("(?<=\n)")) {
            Matcher value = VALUE.matcher(line.stripTrailing());
            boolean comment = COMMENT.matcher(line.stripTrailing()).matches();
            if (!line.endsWith("\n") || !comment && !value.matches()) {
                throw DamagedFileException.at(file, certain, "neither a term nor a vote");
            }
            if (!comment && value.group("term") != null) {
                term = Long.parseLong(value.group("term"));
            } else if (!comment) {
                votedFor = value.group("vote") == null ? "" : value.group("vote");
            }
            position += line.length();
            certain = comment ? certain : position;
        }
        if (term < 0 || votedFor == null) {
            throw DamagedFileException.at(file, 0, "it has no " + (term < 0 ? "term" : "vote"));
        }
        return new TermAndVote(term, votedFor);
    }

    /** Writes them as Ratis does. */
    public void write(Path file) throws IOException {
        DurableFiles.replace(file.resolveSibling(file.getFileName() + ".tmp"), file, out -> out.write(bytes()));
    }

    /** Returns what {@link #write} writes. */
    byte[] bytes() {
        return ("term=" + term + "\nvotedFor=" + votedFor + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Grows with each term and each vote: in one term a node votes once. */
    public long promises() {
        return 2 * term + (votedFor.isEmpty() ? 0 : 1);
    }
}
