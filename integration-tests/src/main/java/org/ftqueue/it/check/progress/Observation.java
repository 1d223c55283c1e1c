package org.ftqueue.it.check.progress;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.it.link.Link;

/**
 * A cluster at one moment of a run.
 *
 * @param at       nanoseconds on the clock of the history
 * @param nodes    n1 first
 * @param impaired the links that are cut or narrow
 */
public record Observation(long at, List<NodeView> nodes, Set<Link> impaired) {
    /** Two observations that are further apart say nothing about the time between them. */
    private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final Pattern LINE =
            Pattern.compile("\\d+( (healthy|faulty),(ok|fails|silent),\\d+,\\d+){1,9}( \\d>\\d){0,90}");

    public Observation {
        nodes = List.copyOf(nodes);
        impaired = Set.copyOf(impaired);
    }

    /** Returns the node with this number, counted from 1. */
    public NodeView node(int number) {
        return nodes.get(number - 1);
    }

    /** Returns each smallest majority of healthy nodes that reach each other and the clients, as ascending node numbers. */
    public List<List<Integer>> healthyMajorities() {
        return IntStream.range(0, 1 << nodes.size())
                .filter(bits -> Integer.bitCount(bits) == nodes.size() / 2 + 1)
                .mapToObj(bits -> IntStream.rangeClosed(1, nodes.size())
                        .filter(number -> (bits & (1 << (number - 1))) != 0)
                        .boxed()
                        .toList())
                .filter(this::isHealthy)
                .toList();
    }

    /** Returns whether the node with this number belongs to a healthy majority. */
    public boolean isInHealthyMajority(int number) {
        return healthyMajorities().stream().anyMatch(majority -> majority.contains(number));
    }

    private boolean isHealthy(List<Integer> group) {
        Predicate<Integer> needed = place -> place == Link.CLIENTS || group.contains(place);
        return group.stream().allMatch(number -> node(number).healthy())
                && impaired.stream().noneMatch(link -> needed.test(link.from()) && needed.test(link.to()));
    }

    /** Returns whether the time since the earlier observation is short enough to count as observed. */
    boolean closelyFollows(Observation earlier) {
        return at - earlier.at <= LONGEST_GAP_NANOS;
    }

    /**
     * Returns the observations, with copies of the earlier one in each gap that counts.
     *
     * @param counts gets the times at which a gap begins and ends
     */
    public static List<Observation> bridged(List<Observation> observations, BiPredicate<Long, Long> counts) {
        List<Observation> all = new ArrayList<>();
        for (Observation now : observations) {
            Observation before = all.isEmpty() ? now : all.get(all.size() - 1);
            if (!now.closelyFollows(before) && counts.test(before.at, now.at)) {
                for (long at = before.at + LONGEST_GAP_NANOS; at < now.at; at += LONGEST_GAP_NANOS) {
                    all.add(new Observation(at, before.nodes, before.impaired));
                }
            }
            all.add(now);
        }
        return all;
    }

    /** Returns one line: the time, the nodes, and the impaired links as {@code 1>2}, where 0 stands for the clients. */
    @Override
    public String toString() {
        return Stream.concat(
                        nodes.stream().map(NodeView::toString),
                        impaired.stream()
                                .map(link -> link.from() + ">" + link.to())
                                .sorted())
                .collect(Collectors.joining(" ", at + " ", ""));
    }

    /** Reads a line of {@link #toString}, or throws {@link IllegalArgumentException}. */
    public static Observation parse(String line) {
        if (!LINE.matcher(line).matches()) {
            throw new IllegalArgumentException("'" + line + "' is no observation of a cluster");
        }
        List<String> words = List.of(line.split(" ", -1));
        return new Observation(
                Long.parseLong(words.get(0)),
                words.stream()
                        .filter(word -> word.contains(","))
                        .map(NodeView::parse)
                        .toList(),
                words.stream()
                        .filter(word -> word.contains(">"))
                        .map(word -> new Link(word.charAt(0) - '0', word.charAt(2) - '0'))
                        .collect(Collectors.toSet()));
    }
}
