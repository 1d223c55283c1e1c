package org.ftqueue.lab.sequencer.sim;

import java.util.Arrays;

/**
 * What becomes of the first datagrams is chosen one by one; those after them arrive. {@link #next} goes through all
 * choices with no more than so many losses and duplicates. As a run follows from its choices, a choice is only made
 * where a datagram exists.
 */
final class ScriptedFate implements Network.Fate {
    private static final int ARRIVES = 0;
    private static final int LOST = 1;
    private static final int TWICE = 2;

    private static final long DELAY_NANOS = 200 * Conditions.MICRO;

    /** The second copy arrives after the first has been dealt with, and after what it led to. */
    private static final long LATE_NANOS = 3 * Conditions.MILLI;

    private final int[] choices;
    private final int mostLost;
    private final int mostTwice;
    private int sent;

    ScriptedFate(int datagrams, int mostLost, int mostTwice) {
        this.choices = new int[datagrams];
        this.mostLost = mostLost;
        this.mostTwice = mostTwice;
    }

    @Override
    public long[] delaysNanos(int from, int to) {
        int choice = sent < choices.length ? choices[sent] : ARRIVES;
        sent++;
        return switch (choice) {
            case ARRIVES -> new long[] {DELAY_NANOS};
            case LOST -> new long[0];
            default -> new long[] {DELAY_NANOS, DELAY_NANOS + LATE_NANOS};
        };
    }

    /** After a run: the choices of the next one; false if all have been made. */
    boolean next() {
        int at = Math.min(sent, choices.length) - 1;
        Arrays.fill(choices, at + 1, choices.length, ARRIVES);
        sent = 0;
        while (at >= 0) {
            choices[at]++;
            if (choices[at] > TWICE) {
                choices[at] = ARRIVES;
                at--;
            } else if (count(LOST) <= mostLost && count(TWICE) <= mostTwice) {
                return true;
            }
        }
        return false;
    }

    private long count(int which) {
        return Arrays.stream(choices).filter(choice -> choice == which).count();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int choice : choices) {
            text.append(".-2".charAt(choice));
        }
        return text.toString();
    }

    /** The reverse of {@link #toString}. */
    static ScriptedFate of(String text) {
        ScriptedFate fate = new ScriptedFate(text.length(), 0, 0);
        Arrays.setAll(fate.choices, i -> ".-2".indexOf(text.charAt(i)));
        return fate;
    }
}
