package org.ftqueue.statemachine.machine;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Wildcard patterns over whole texts: {@code *} is any run of characters, {@code ?} any one, a backslash quotes the
 * next. Matching takes at most pattern times text steps, whatever the pattern.
 */
public final class Glob {
    private static final int STAR = -1;
    private static final int ANY = -2;
    private static final int END = -3;

    /** Code points, STAR or ANY. */
    private final int[] pattern;

    public Glob(String text) {
        int[] points = text.codePoints().toArray();
        int[] parsed = new int[points.length];
        int length = 0;
        for (int i = 0; i < points.length; i++) {
            int point = points[i];
            if (point == '\\' && i + 1 < points.length) {
                parsed[length++] = points[++i];
            } else {
                parsed[length++] = point == '*' ? STAR : point == '?' ? ANY : point;
            }
        }
        pattern = Arrays.copyOf(parsed, length);
    }

    /** What every text that matches begins with: the pattern up to its first wildcard. */
    public String literalPrefix() {
        int length = 0;
        while (length < pattern.length && pattern[length] >= 0) {
            length++;
        }
        return new String(pattern, 0, length);
    }

    public boolean matches(String text) {
        return matches(text.codePoints().toArray());
    }

    /** Returns true only if this pattern matches every text that the other matches. Only a star stands for a star of the other. */
    public boolean covers(Glob other) {
        return matches(other.pattern);
    }

    /** Returns whether some text matches both patterns. */
    public boolean overlaps(Glob other) {
        // The positions in the other pattern at which a text can be while it is at position i of this one.
        BitSet reached = new BitSet();
        reached.set(0);
        for (int i = 0; !reached.isEmpty(); i++) {
            int own = at(i);
            BitSet next = new BitSet();
            for (int j = reached.nextSetBit(0); j >= 0; j = reached.nextSetBit(j + 1)) {
                int theirs = other.at(j);
                if (own == END && theirs == END) {
                    return true;
                } else if (own == STAR || theirs == STAR) {
                    if (theirs != END) {
                        reached.set(j + 1);
                    }
                    if (own != END) {
                        next.set(j);
                    }
                } else if (own != END && theirs != END && (own == theirs || own == ANY || theirs == ANY)) {
                    next.set(j + 1);
                }
            }
            reached = next;
        }
        return false;
    }

    private int at(int index) {
        return index < pattern.length ? pattern[index] : END;
    }

    private boolean matches(int[] points) {
        int at = 0;
        int next = 0;
        int starAt = -1;
        int starNext = 0;
        while (at < points.length) {
            if (next < pattern.length && points[at] != STAR && (pattern[next] == points[at] || pattern[next] == ANY)) {
                at++;
                next++;
            } else if (next < pattern.length && pattern[next] == STAR) {
                starNext = next++;
                starAt = at;
            } else if (starAt >= 0) {
                // Only the last star needs to try again: an earlier one that takes more cannot help.
                next = starNext + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        while (next < pattern.length && pattern[next] == STAR) {
            next++;
        }
        return next == pattern.length;
    }
}
