package org.ftqueue.lab.sequencer;

/** Frames in the order in which they were added; any of them is removed without a search. */
final class FrameList {
    private Frame first;
    private Frame last;
    private int size;
    private long bytes;

    void add(Frame frame) {
        frame.list = this;
        frame.before = last;
        frame.after = null;
        if (last == null) {
            first = frame;
        } else {
            last.after = frame;
        }
        last = frame;
        size++;
        bytes += frame.bytes();
    }

    void remove(Frame frame) {
        if (frame.before == null) {
            first = frame.after;
        } else {
            frame.before.after = frame.after;
        }
        if (frame.after == null) {
            last = frame.before;
        } else {
            frame.after.before = frame.before;
        }
        frame.list = null;
        frame.before = null;
        frame.after = null;
        size--;
        bytes -= frame.bytes();
    }

    /** The one that was added first, null if there is none. Others follow by {@link Frame#after}. */
    Frame first() {
        return first;
    }

    boolean isEmpty() {
        return first == null;
    }

    int size() {
        return size;
    }

    long bytes() {
        return bytes;
    }
}
