package org.ftqueue.shell.recording;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Finds {@link LostEntries} from the ends of the logs of one cluster.
 *
 * <p>Once the leader of a term has committed its first entry, no entry of an earlier term survives at that index or a higher one (Raft,
 * section 5.4). The first index is not sampled, but an election begins only after a timeout without new entries: if the winner's log stood
 * still for two samples, its term begins right after that end. Otherwise the first index that was seen in the term is used, which can be
 * too high, so some entries are missed and none is reported wrongly. For one thread.
 */
final class LogComparison {
    private static final int MAX_REMEMBERED = 64;

    private record TermStart(String leader, long term, long index, boolean exact, boolean committed) {}

    private static final class Log {
        /** When each of the latest ends was first seen, by its index. All have the same term. */
        final NavigableMap<Long, Long> seenMillis = new TreeMap<>();

        NodeSample latest;
        boolean stoodStill;

        Log(NodeSample first) {
            latest = first;
        }
    }

    private final Map<String, Log> logs = new HashMap<>();
    private final NavigableMap<Long, TermStart> starts = new TreeMap<>();

    /** Takes a sample, and returns the entries that its node has lost since its last sample. */
    Optional<LostEntries> add(NodeSample sample, long nowMillis) {
        if (sample.lastIndex() < 0) {
            return Optional.empty();
        }
        Log log = logs.computeIfAbsent(sample.node(), node -> new Log(sample));
        Optional<LostEntries> overwritten = Optional.empty();
        if (sample.role() == Span.Kind.LEADER && sample.lastTerm() == sample.term()) {
            noteStart(log, sample);
        }
        if (sample.lastTerm() != log.latest.lastTerm()) {
            overwritten = lost(log, OptionalLong.of(nowMillis));
            log.seenMillis.clear();
        }
        log.stoodStill = log.seenMillis.putIfAbsent(sample.lastIndex(), nowMillis) != null;
        log.latest = sample;
        trim(log.seenMillis);
        return overwritten;
    }

    private void noteStart(Log log, NodeSample leader) {
        TermStart known = starts.get(leader.term());
        boolean exact = known != null ? known.exact() : log.stoodStill && log.latest.lastTerm() < leader.term();
        long index = known != null ? known.index() : exact ? log.latest.lastIndex() + 1 : leader.lastIndex();
        starts.put(
                leader.term(),
                new TermStart(leader.node(), leader.term(), index, exact, leader.committedIndex() >= index));
        trim(starts);
    }

    /** Returns the lost entries that nodes still have. */
    List<LostEntries> remaining() {
        List<LostEntries> found = new ArrayList<>();
        new TreeMap<>(logs)
                .values()
                .forEach(log -> lost(log, OptionalLong.empty()).ifPresent(found::add));
        return found;
    }

    private Optional<LostEntries> lost(Log log, OptionalLong overwrittenMillis) {
        NodeSample end = log.latest;
        return starts.tailMap(end.lastTerm(), false).values().stream()
                .filter(TermStart::committed)
                .findFirst()
                .flatMap(start -> {
                    long first = Math.max(start.index(), end.committedIndex() + 1);
                    return Optional.ofNullable(log.seenMillis.ceilingEntry(first))
                            .filter(seen -> first <= end.lastIndex())
                            .map(seen -> new LostEntries(
                                    end.node(),
                                    start.exact() ? first - 1 : end.committedIndex(),
                                    first,
                                    end.lastIndex(),
                                    end.lastTerm(),
                                    seen.getValue(),
                                    overwrittenMillis,
                                    start.leader(),
                                    start.term()));
                });
    }

    private static void trim(NavigableMap<Long, ?> map) {
        if (map.size() > MAX_REMEMBERED) {
            map.pollFirstEntry();
        }
    }
}
