package org.ftqueue.shell.command.work;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;

/** What a program prints, to be pushed or kept as a result. */
final class Results implements Printed {

    /** How output becomes items. */
    enum Cut {
        /** All of it is one item, without the line end behind a text. */
        WHOLE,
        /** Each line is one. */
        LINES,
        /** All of it is one, to the byte. */
        RAW
    }

    private final ByteArrayOutputStream all = new ByteArrayOutputStream();
    private final int mostBytes;
    private final String limit;

    /** So many bytes of {@link #all} went with checkpoints. */
    private int pushed;

    /** For output that is only pushed. */
    Results() {
        this(Item.MAX_BYTES, "can be pushed at once");
    }

    /** @param limit ends the sentence "the most that …" */
    Results(int mostBytes, String limit) {
        this.mostBytes = mostBytes;
        this.limit = limit;
    }

    @Override
    public void add(byte[] bytes, int count) throws ProgramFailure {
        // A line end may be dropped.
        if (all.size() + count > mostBytes + 1) {
            throw tooMuch();
        }
        all.write(bytes, 0, count);
    }

    @Override
    public void end() {}

    private ProgramFailure tooMuch() {
        return ProgramFailure.of("it printed more than " + mostBytes + " bytes, the most that " + limit);
    }

    /** Returns all output in one piece, or empty if nothing was printed; throws if it exceeds the limit. */
    Optional<byte[]> whole(boolean raw) throws ProgramFailure {
        Optional<byte[]> whole =
                cut(all.toByteArray(), raw ? Cut.RAW : Cut.WHOLE).stream().findFirst();
        if (whole.isPresent() && whole.get().length > mostBytes) {
            throw tooMuch();
        }
        return whole;
    }

    /** None if nothing was printed since the last checkpoint. */
    List<byte[]> items(Cut cut) {
        return cut(Arrays.copyOfRange(all.toByteArray(), pushed, all.size()), cut);
    }

    /**
     * Removes the items for a checkpoint. An unfinished line stays.
     *
     * @param kept whether {@link #whole} still needs their bytes
     */
    List<byte[]> takeItems(Cut cut, boolean kept) {
        byte[] bytes = all.toByteArray();
        int end = bytes.length;
        while (cut == Cut.LINES && end > pushed && bytes[end - 1] != '\n') {
            end--;
        }
        List<byte[]> items = cut(Arrays.copyOfRange(bytes, pushed, end), cut);
        if (kept) {
            pushed = end;
        } else {
            all.reset();
            all.write(bytes, end, bytes.length - end);
        }
        return items;
    }

    private static List<byte[]> cut(byte[] bytes, Cut cut) {
        if (bytes.length == 0) {
            return List.of();
        }
        boolean ended = bytes[bytes.length - 1] == '\n';
        byte[] text = ended ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
        return switch (cut) {
            case RAW -> List.of(bytes);
            case WHOLE -> List.of(isText(bytes) ? text : bytes);
            case LINES -> lines(text);
        };
    }

    private static boolean isText(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException notText) {
            return false;
        }
    }

    private static List<byte[]> lines(byte[] text) {
        List<byte[]> lines = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= text.length; i++) {
            if (i == text.length || text[i] == '\n') {
                lines.add(Arrays.copyOfRange(text, start, i));
                start = i + 1;
            }
        }
        return lines;
    }
}
