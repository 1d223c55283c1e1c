package org.ftqueue.it.jobs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.it.jobs.Statement.Verb;
import org.ftqueue.it.jobs.Violation.Kind;

/** The points of a program, and the checker of what its runs leave in the database and the cluster. Immutable. */
final class ProgramModel {
    private final String text;
    private final Map<String, Point> points = new LinkedHashMap<>();

    /** The pushes of each once that can commit, by the name of its write. */
    private final Map<String, List<String>> effects = new HashMap<>();

    private final Set<String> requiredWrites = new LinkedHashSet<>();
    private final Set<String> plainPushes = new LinkedHashSet<>();

    /** A part of {@link #plainPushes}. */
    private final Set<String> enqueued = new LinkedHashSet<>();

    enum Place {
        OUTSIDE_ONCE,
        BEFORE_ONCE,
        INSIDE_ONCE,
        BEFORE_COMMIT
    }

    /** {@code once} is the name of the effect to which the place refers, or empty. */
    record Point(String name, Place place, String once) {
        boolean isInTransaction() {
            return place == Place.INSIDE_ONCE || place == Place.BEFORE_COMMIT;
        }
    }

    /** What a job has left: its rows in the order of their commits, and its pushes in the order of their queue. */
    record Traces(List<String> writes, List<String> pushes, boolean done) {}

    /** What the history of a job excuses. */
    enum Excuse {
        /** After a retry from the start, a push outside once may come twice. */
        RESTARTED,
        /** A run without its lease enqueues again. Each such run is one excuse. */
        LOST_LEASE,
        /** The effects of two runs at the same time have no common order. */
        OVERLAPPED
    }

    private record Scope(int index, String once, boolean fails, boolean optional) {}

    ProgramModel(String text) {
        this.text = text;
        visitBody(Statement.parse(text), new Scope(0, "", false, false));
    }

    private void visitBody(Statement block, Scope scope) {
        block.body().forEach(statement -> visit(statement, scope));
        if (block.verb().hasEndPoint() && !fails(block)) {
            add(
                    block.endPoint(scope.index),
                    block.verb().isOnce() ? Place.BEFORE_COMMIT : Place.OUTSIDE_ONCE,
                    scope.once);
        }
    }

    private void visit(Statement statement, Scope scope) {
        String name = statement.name(scope.index);
        Verb verb = statement.verb();
        String once = verb.isOnce() ? name : scope.once;
        add(
                statement.point(scope.index),
                verb.isOnce() ? Place.BEFORE_ONCE : once.isEmpty() ? Place.OUTSIDE_ONCE : Place.INSIDE_ONCE,
                once);
        if (verb == Verb.WRITE && !scope.fails) {
            effects.put(name, new ArrayList<>());
            if (!scope.optional) {
                requiredWrites.add(name);
            }
        } else if (verb == Verb.ENQUEUE) {
            plainPushes.add(name);
            enqueued.add(name);
        } else if (verb == Verb.PUSH && !scope.fails) {
            (once.isEmpty() ? plainPushes : effects.get(once)).add(name);
        }
        boolean optional = scope.optional || verb == Verb.IF_WRITTEN;
        (statement.count() > 0 ? IntStream.range(0, statement.count()) : IntStream.of(scope.index))
                .forEach(index -> visitBody(statement, new Scope(index, once, fails(statement), optional)));
    }

    private static boolean fails(Statement block) {
        return block.verb() == Verb.UNDO || block.body().stream().anyMatch(statement -> statement.verb() == Verb.FAIL);
    }

    private void add(String point, Place place, String once) {
        points.put(point, new Point(point, place, once));
    }

    String text() {
        return text;
    }

    List<Point> points() {
        return List.copyOf(points.values());
    }

    Point point(String name) {
        return Objects.requireNonNull(points.get(name), name);
    }

    boolean isPushOfOnce(String push) {
        return !plainPushes.contains(push);
    }

    List<Violation> check(Traces traces, List<Excuse> excuses) {
        List<String> writes = traces.writes();
        List<String> pushes = traces.pushes();
        List<List<String>> byEffect = writes.stream()
                .distinct()
                .map(write -> effects.getOrDefault(write, List.of()))
                .toList();
        List<String> committed = byEffect.stream().flatMap(List::stream).toList();
        return Stream.of(
                        each(writes, Kind.DOUBLED, write -> Collections.frequency(writes, write) > 1),
                        each(
                                pushes,
                                Kind.DOUBLED,
                                push -> Collections.frequency(pushes, push) > mostCopies(push, excuses)),
                        each(writes, Kind.LEFT_BEHIND, write -> !effects.containsKey(write)),
                        each(
                                pushes,
                                Kind.LEFT_BEHIND,
                                push -> !committed.contains(push) && !plainPushes.contains(push)),
                        each(committed, Kind.MISSING, push -> !pushes.contains(push)),
                        each(requiredWrites, Kind.SKIPPED, write -> traces.done() && !writes.contains(write)),
                        each(plainPushes, Kind.SKIPPED, push -> traces.done() && !pushes.contains(push)),
                        each(
                                excuses.contains(Excuse.OVERLAPPED) ? byEffect : List.of(committed),
                                Kind.OUT_OF_ORDER,
                                order -> !common(order, pushes).equals(common(pushes, order))))
                .flatMap(List::stream)
                .toList();
    }

    private int mostCopies(String push, List<Excuse> excuses) {
        return 1
                + (plainPushes.contains(push) ? Collections.frequency(excuses, Excuse.RESTARTED) : 0)
                + (enqueued.contains(push) ? Collections.frequency(excuses, Excuse.LOST_LEASE) : 0);
    }

    private static List<String> common(List<String> ordered, List<String> others) {
        return ordered.stream().distinct().filter(others::contains).toList();
    }

    private static <T> List<Violation> each(Collection<T> subjects, Kind kind, Predicate<T> broken) {
        return subjects.stream()
                .distinct()
                .filter(broken)
                .map(subject -> new Violation(kind, subject.toString()))
                .toList();
    }

    /** Returns the program with its line numbers. */
    @Override
    public String toString() {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .mapToObj(i -> String.format(Locale.ROOT, "%3d  %s%n", i + 1, lines.get(i)))
                .collect(Collectors.joining());
    }
}
