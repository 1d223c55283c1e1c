package org.ftqueue.shell.command.labs.causal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.record.Recorded;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.DisplayWidth;

/** What happens in data centres as lines with a column for each of them. Lines are asked for in the order of time. */
final class StoryColumns {
    private static final int WIDTH = 23;
    private static final double NANOS_PER_SECOND = 1e9;

    private final int dataCentres;
    private final long beginNanos;
    private final Map<Integer, Map<Version, Recorded.Stall>> stalls = new HashMap<>();
    private final Map<String, Set<Version>> seen = new HashMap<>();
    private Duration longestStall = Duration.ZERO;

    /** @param beginNanos when the story begins, on the clock of the records */
    StoryColumns(int dataCentres, long beginNanos) {
        this.dataCentres = dataCentres;
        this.beginNanos = beginNanos;
    }

    String head() {
        List<String> titles = new ArrayList<>();
        for (int id = 1; id <= dataCentres; id++) {
            titles.add("data centre " + id);
        }
        return line(" time", titles);
    }

    /** Empty for what is no part of the story. */
    Optional<String> line(int dataCentre, Recorded event) {
        return text(dataCentre, event).map(text -> {
            List<String> cells = new ArrayList<>();
            for (int id = 1; id <= dataCentres; id++) {
                cells.add(id == dataCentre ? text : "");
            }
            return line(seconds(event.nanos() - beginNanos, "%4.1fs"), cells);
        });
    }

    /** Of the stalls that have ended so far; nothing if there was none. */
    Duration longestStall() {
        return longestStall;
    }

    private Optional<String> text(int dataCentre, Recorded event) {
        Map<Version, Recorded.Stall> stalled = stalls.computeIfAbsent(dataCentre, first -> new HashMap<>());
        if (event instanceof Recorded.Receive receive) {
            receive.from()
                    .ifPresent(session -> seenBy(session).add(receive.write().version()));
            return receive.from().map(session -> session.client() + " writes " + receive.write());
        } else if (event instanceof Recorded.Stall stall) {
            stalled.put(stall.write().version(), stall);
            return Optional.of(stall.write() + " waits: " + needs(stall));
        } else if (event instanceof Recorded.Apply apply) {
            return shown(
                    dataCentre,
                    apply,
                    Optional.ofNullable(stalled.remove(apply.write().version())));
        } else if (event instanceof Recorded.Get get) {
            return reads(get.session(), get.write().stream().toList());
        } else if (event instanceof Recorded.Board board) {
            return reads(board.session(), board.writes());
        }
        return Optional.empty();
    }

    private Optional<String> shown(int dataCentre, Recorded.Apply apply, Optional<Recorded.Stall> stall) {
        if (stall.isPresent()) {
            long nanos = apply.nanos() - stall.get().nanos();
            longestStall = longestStall.toNanos() < nanos ? Duration.ofNanos(nanos) : longestStall;
            return Optional.of(apply.write() + " after " + seconds(nanos, "%.1f s"));
        }
        return apply.write().origin() == dataCentre
                ? Optional.empty()
                : Optional.of(apply.write() + " from " + apply.write().origin());
    }

    private Optional<String> reads(Recorded.Session session, List<Dependency> writes) {
        List<Dependency> news = writes.stream()
                .filter(write -> seenBy(session).add(write.version()))
                .toList();
        return news.isEmpty()
                ? Optional.empty()
                : Optional.of(session.client() + " reads "
                        + news.stream().map(Dependency::key).collect(Collectors.joining(", ")));
    }

    private Set<Version> seenBy(Recorded.Session session) {
        return seen.computeIfAbsent(session.client(), first -> new HashSet<>());
    }

    private static String needs(Recorded.Stall stall) {
        return stall.waitsFor().stream()
                .map(need -> need instanceof Dependency dependency ? dependency.key() : need.toString())
                .collect(Collectors.joining(", "));
    }

    private static String seconds(long nanos, String format) {
        return String.format(Locale.ROOT, format, nanos / NANOS_PER_SECOND);
    }

    private static String line(String time, List<String> cells) {
        StringBuilder line = new StringBuilder(time);
        for (String cell : cells) {
            String cut = DisplayWidth.cut(Cell.visible(cell), WIDTH - 1);
            line.append(" | ").append(DisplayWidth.pad(cut, WIDTH - 1, true));
        }
        return line.toString().stripTrailing();
    }
}
