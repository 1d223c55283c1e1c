package org.ftqueue.lab.spacetime;

import java.util.ArrayList;
import java.util.List;

/** Text of unknown origin, made fit to be drawn: one line, no control characters, cut where there is no more room. */
final class DrawnText {
    private static final char REPLACEMENT = '\uFFFD';
    private static final String ELLIPSIS = "…";

    /** Widths over the size of the font, those of a wide one: no label may reach into the next. */
    private static final double THIN = 0.36;

    private static final double SLIM = 0.44;
    private static final double USUAL = 0.64;
    private static final double BROAD = 0.78;
    private static final double FULL = 1.12;

    private DrawnText() {}

    /** White space becomes a blank; what would steer the reader's terminal or direction of writing becomes visible. */
    static String clean(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            if (Character.isWhitespace(point)) {
                plain.append(' ');
            } else {
                plain.appendCodePoint(isDrawable(point) ? point : REPLACEMENT);
            }
        });
        return plain.toString();
    }

    private static boolean isDrawable(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.SURROGATE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.FORMAT -> point == 0x200C || point == 0x200D;
            default -> true;
        };
    }

    /** Safe between tags and in a quoted attribute, in SVG as in HTML. */
    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** An estimate that no usual font exceeds, in pixels. */
    static double width(String text, double fontSize) {
        return fontSize * text.codePoints().mapToDouble(DrawnText::width).sum();
    }

    private static double width(int point) {
        if (point >= 0x300) {
            return FULL;
        }
        if ("ijl|'.,:; ".indexOf(point) >= 0) {
            return THIN;
        }
        if ("ftr()[]/-I!".indexOf(point) >= 0) {
            return SLIM;
        }
        if ("mwMW@%".indexOf(point) >= 0) {
            return FULL;
        }
        return point >= 0x80 || Character.isUpperCase(point) ? BROAD : USUAL;
    }

    /** At most so many characters. */
    static String cut(String text, int most) {
        return text.codePointCount(0, text.length()) <= most
                ? text
                : text.substring(0, text.offsetByCodePoints(0, most - 1)) + ELLIPSIS;
    }

    /** The text in at most so many lines, none wider than that; words are kept whole where they fit. */
    static List<String> wrap(String text, double widthPixels, double fontSize, int mostLines) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String word : text.strip().split(" +")) {
            String longer = line.isEmpty() ? word : line + " " + word;
            if (!line.isEmpty() && lines.size() + 1 < mostLines && width(longer, fontSize) > widthPixels) {
                lines.add(fit(line, widthPixels, fontSize));
                line = word;
            } else {
                line = longer;
            }
        }
        if (!line.isEmpty()) {
            lines.add(fit(line, widthPixels, fontSize));
        }
        return lines;
    }

    private static String fit(String text, double widthPixels, double fontSize) {
        if (width(text, fontSize) <= widthPixels) {
            return text;
        }
        StringBuilder part = new StringBuilder();
        double room = widthPixels - width(ELLIPSIS, fontSize);
        for (int point : text.codePoints().toArray()) {
            room -= fontSize * width(point);
            if (room < 0) {
                break;
            }
            part.appendCodePoint(point);
        }
        return part.toString().stripTrailing() + ELLIPSIS;
    }
}
