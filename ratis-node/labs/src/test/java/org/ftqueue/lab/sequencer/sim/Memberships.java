package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.lab.sequencer.MemberChange;

/** Which processes are the members at each number, by their addresses, as the order itself says. */
final class Memberships {
    /** From this number on these, in the order of their ids. */
    private record Span(long from, List<Integer> addresses) {}

    private final List<Span> spans = new ArrayList<>();

    Memberships(int members) {
        spans.add(new Span(1, IntStream.range(0, members).boxed().toList()));
    }

    private Span span(long number) {
        int at = spans.size() - 1;
        while (spans.get(at).from() > number) {
            at--;
        }
        return spans.get(at);
    }

    /** The address of the member that gives this number. */
    int issuer(long number) {
        List<Integer> addresses = span(number).addresses();
        return addresses.get((int) (number % addresses.size()));
    }

    /** The members as they will be once all changes that were ordered hold. */
    List<Integer> latest() {
        return spans.get(spans.size() - 1).addresses();
    }

    /** Whether this process is a member when this number is given, or will be one. */
    boolean concern(int address, long number) {
        return span(number).addresses().contains(address) || latest().contains(address);
    }

    /** How often the members have changed. */
    long view() {
        return spans.size() - 1L;
    }

    /** Whether a change was ordered before this number that holds only after it. */
    boolean changeAfter(long number) {
        return spans.get(spans.size() - 1).from() > number;
    }

    /** How many numbers may lie between the slowest member and the newest number. */
    int mostBehind() {
        int before =
                spans.size() == 1 ? 0 : spans.get(spans.size() - 2).addresses().size();
        return latest().size() + before;
    }

    /** A change stands under this number. */
    void ordered(long number, MemberChange change) {
        List<Integer> now = latest();
        boolean next = change.view() == spans.size() && Math.abs(change.members() - now.size()) == 1;
        if (!next || changeAfter(number + 1)) {
            return;
        }
        List<Integer> then = new ArrayList<>(now.subList(0, Math.min(now.size(), change.members())));
        if (change.members() > now.size()) {
            then.add((int) change.address().low());
        }
        spans.add(new Span(number + now.size() + 1, then));
    }
}
