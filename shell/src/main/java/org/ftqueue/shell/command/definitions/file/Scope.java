package org.ftqueue.shell.command.definitions.file;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.Glob;

/** The labels that a file owns. A file without patterns may name any label, and owns only the entries that it names. Immutable. */
public final class Scope {
    private static final int MAX_PATTERNS = 100;

    private final List<String> patterns;
    private final List<Glob> globs;

    /** Throws {@link IllegalArgumentException} if there are too many patterns, or one is empty or too long. */
    public Scope(List<String> patterns) {
        if (patterns.size() > MAX_PATTERNS
                || patterns.stream()
                        .anyMatch(each -> each.isEmpty()
                                || each.getBytes(StandardCharsets.UTF_8).length > AccessGrant.MAX_PATTERN_BYTES)) {
            throw new IllegalArgumentException("give at most " + MAX_PATTERNS + " patterns of 1 to "
                    + AccessGrant.MAX_PATTERN_BYTES + " bytes each");
        }
        this.patterns = List.copyOf(new TreeSet<>(patterns));
        this.globs = this.patterns.stream().map(Glob::new).toList();
    }

    /** Returns the patterns, sorted. */
    public List<String> patterns() {
        return patterns;
    }

    /** Returns whether the file has a scope. */
    public boolean isGiven() {
        return !patterns.isEmpty();
    }

    /** Returns whether the file may name this queue. */
    public boolean allows(Label queue) {
        String label = queue.toString();
        return !isGiven() || globs.stream().anyMatch(glob -> glob.matches(label));
    }

    /** Returns whether the file may name this pattern of a grant: one pattern of the scope must cover it wholly. */
    public boolean allowsPattern(String pattern) {
        Glob other = new Glob(pattern);
        return !isGiven() || globs.stream().anyMatch(glob -> glob.covers(other));
    }

    /** Returns a pattern of this scope that matches some label which the given pattern also matches; empty if there is none. */
    Optional<String> overlapWith(String pattern) {
        Glob other = new Glob(pattern);
        return IntStream.range(0, globs.size())
                .filter(i -> globs.get(i).overlaps(other))
                .mapToObj(patterns::get)
                .findFirst();
    }
}
