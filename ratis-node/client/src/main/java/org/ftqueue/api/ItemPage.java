package org.ftqueue.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One page of the items of a queue in the order of their arrival there, followed by its dead letters. The work for one page is
 * bounded, so a page can be short or empty although more follow.
 *
 * @param next where the listing goes on; empty at its end
 */
public record ItemPage(List<QueuedItem> items, Optional<Cursor> next) {

    /** Copies the list. */
    public ItemPage {
        items = List.copyOf(items);
    }

    /**
     * A place in a listing. It stays valid while items come and go.
     *
     * @param queueId of the queue or of its dead-letter queue
     * @param number  of the first item to look at; items are numbered as they arrive in a queue
     * @param end     items from this number on arrived after the listing reached this queue, and are left out
     */
    public record Cursor(int queueId, long number, long end) {
        private static final Pattern FORM = Pattern.compile("([0-9]{1,10})_([0-9]{1,18})_([0-9]{1,18})");

        /** @throws IllegalArgumentException if a number is negative */
        public Cursor {
            if (queueId < 1 || number < 0 || end < 0) {
                throw notACursor();
            }
        }

        /**
         * Parses the text of {@link #toString()}.
         *
         * @throws IllegalArgumentException if it is no cursor
         */
        public static Cursor parse(String text) {
            Matcher parts = FORM.matcher(text.strip());
            if (!parts.matches() || Long.parseLong(parts.group(1)) > Integer.MAX_VALUE) {
                throw notACursor();
            }
            return new Cursor(
                    Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
        }

        private static IllegalArgumentException notACursor() {
            return new IllegalArgumentException("not a cursor; use the one that came with the previous page");
        }

        /** Returns opaque text that needs no quoting in a shell or a URL. */
        @Override
        public String toString() {
            return queueId + "_" + number + "_" + end;
        }
    }
}
