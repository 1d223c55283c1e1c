package org.ftqueue.statemachine.queue.view;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Looks for a text in items, in a time that is linear in their length (Knuth, Morris and Pratt, 1977). For one thread. */
final class TextSearch {
    private final ItemStore store;
    private final String text;

    /** The text, and how JSON writers that escape all but ASCII spell it. */
    private final List<Spelling> spellings;

    private byte[] buffer = new byte[0];
    private long searchedBytes;

    TextSearch(ItemStore store, String text) {
        this.store = store;
        this.text = text;
        this.spellings = Stream.of(
                        text,
                        escaped(text, HexFormat.of()),
                        escaped(text, HexFormat.of().withUpperCase()))
                .distinct()
                .map(Spelling::new)
                .toList();
    }

    private static String escaped(String text, HexFormat hex) {
        return text.chars()
                .mapToObj(each -> each < 0x80 ? Character.toString(each) : "\\u" + hex.toHexDigits((char) each))
                .collect(Collectors.joining());
    }

    private static final class Spelling {
        private final byte[] pattern;

        /** For each length of a partial match, that of its longest proper end that also begins the pattern. */
        private final int[] fallback;

        Spelling(String text) {
            this.pattern = text.getBytes(StandardCharsets.UTF_8);
            this.fallback = new int[pattern.length + 1];
            for (int length = 2; length <= pattern.length; length++) {
                fallback[length] = step(fallback[length - 1], pattern[length - 1]);
            }
        }

        private int step(int matched, byte next) {
            int length = matched;
            while (length > 0 && pattern[length] != next) {
                length = fallback[length];
            }
            return pattern[length] == next ? length + 1 : 0;
        }

        boolean isIn(byte[] bytes, int from, int to) {
            int matched = 0;
            for (int at = from; at < to && matched < pattern.length; at++) {
                matched = step(matched, bytes[at]);
            }
            return matched == pattern.length;
        }
    }

    /**
     * Returns whether the text is empty, or is in the body, an attribute, the group or the failure's reason.
     *
     * @param leased whether the holder is searched too
     */
    boolean matches(StoredItem item, boolean leased) {
        if (text.isEmpty()) {
            return true;
        }
        int length = item.body().length();
        if (buffer.length < length) {
            buffer = new byte[Math.max(length, 1024)];
        }
        store.copy(item.body(), buffer, 0);
        int attributeBytes = item.extras().attributeBytes();
        StoredFailure failure = item.extras().failure();
        Label group = item.extras().group();
        return isIn(buffer, attributeBytes, length)
                || (attributeBytes > 0 && isInAttributes(item.extras().largeBytes(), attributeBytes))
                || (group != null && group.toString().contains(text))
                || (failure != null && isIn(failure.reason(), 0, failure.reason().length))
                || (leased && item.holder().length > 0 && isInHolder(item.holder()));
    }

    /** Returns whether the text is in a result. */
    boolean matches(byte[] result) {
        return isIn(result, 0, result.length);
    }

    /** Names and values are searched one by one: their lengths are no text. */
    private boolean isInAttributes(int largeBytes, int attributeBytes) {
        int at = largeBytes;
        while (at < attributeBytes) {
            int from = at + Short.BYTES;
            at = from + new WireReader(buffer, at, Short.BYTES).u16("length");
            if (isIn(buffer, from, at)) {
                return true;
            }
        }
        return false;
    }

    private boolean isInHolder(byte[] stored) {
        QueuedItem.Holder holder = ItemCodec.holder(new WireReader(stored));
        return holder.identity().contains(text) || holder.worker().contains(text);
    }

    private boolean isIn(byte[] bytes, int from, int to) {
        for (Spelling spelling : spellings) {
            searchedBytes += to - from;
            if (spelling.isIn(bytes, from, to)) {
                return true;
            }
        }
        return false;
    }

    /** Returns how many bytes were searched so far. */
    long searchedBytes() {
        return searchedBytes;
    }
}
