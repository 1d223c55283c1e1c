package org.ftqueue.it.source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.Tier;

/**
 * Searches for a text on which a pattern takes more than linear time. It repeats pieces of the pattern itself in short texts, and
 * tries the most expensive ones with 16 KiB, or 1 MiB with large counts.
 * Cost is counted in characters read, so the machine's load does not matter.
 *
 * @param searches whether the pattern is tried at every position, and not only against the whole text
 */
record PatternCost(Pattern pattern, boolean searches) {
    private static final int SHORT = 60;
    private static final int LONG = Tier.sized(1 << 14, 1 << 20);
    private static final int FINALISTS = 2;

    /** Above what bounded repetitions cost, and far below a quadratic pattern. */
    private static final long READS_PER_CHARACTER = 500;

    private static final List<String> ALPHABET =
            List.of("", "a", "A", "0", " ", "\n", "\r", ".", "-", ":", "/", "'", "\"", "\u200B");
    private static final Pattern PIECE =
            Pattern.compile("\\\\\\w(?:\\{\\w+})?|\\{[\\d,]+}|\\w-\\w|\\?<\\w+>|([\\w :/'=@-]+|[,;%#\\[])");

    private record Shape(String prefix, String repeated) {
        String text(int length) {
            return prefix + repeated.repeat(length / repeated.length()) + "\0!\n\n";
        }
    }

    private record Trial(Shape shape, long growth) {}

    /** Describes a long text that is too expensive or overflows the stack; empty if none was found. */
    Optional<String> slowText() {
        Set<String> pieces = new LinkedHashSet<>(ALPHABET);
        PIECE.matcher(pattern.pattern())
                .results()
                .filter(piece -> piece.group(1) != null)
                .forEach(piece -> pieces.add(piece.group(1)));
        List<Shape> shapes = new ArrayList<>();
        for (String first : pieces) {
            pieces.stream().filter(second -> !second.isEmpty()).forEach(second -> {
                shapes.add(new Shape(first, second));
                shapes.add(new Shape("", first + second));
            });
        }
        return shapes.stream()
                .map(shape -> new Trial(shape, reads(shape.text(2 * SHORT)) - 2 * reads(shape.text(SHORT))))
                .sorted(Comparator.comparingLong(Trial::growth).reversed())
                .limit(FINALISTS)
                .map(Trial::shape)
                .filter(shape -> isSlow(shape.text(LONG)))
                .map(Shape::toString)
                .findFirst();
    }

    private boolean isSlow(String text) {
        return reads(text) > READS_PER_CHARACTER * text.length();
    }

    private long reads(String text) {
        Counted counted = new Counted(text);
        Matcher matcher = pattern.matcher(counted);
        try {
            boolean found = searches ? matcher.find() : matcher.matches();
            while (searches && found) {
                found = matcher.find();
            }
            return counted.reads;
        } catch (IllegalStateException | StackOverflowError tooMuch) {
            return (long) text.length() * text.length();
        }
    }

    private static final class Counted implements CharSequence {
        private final String text;
        private long reads;

        Counted(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++reads > READS_PER_CHARACTER * text.length()) {
                throw new IllegalStateException("too many reads");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
