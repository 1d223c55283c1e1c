package org.ftqueue.offline;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Envelope;
import org.ftqueue.edge.OperationName;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.node.HaltFile;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.raft.disk.SegmentFile;
import org.jspecify.annotations.Nullable;

/**
 * The entries that {@code ftq recover --before} leaves out, and the proof that none of them was confirmed.
 *
 * <p>Only the leader that has ordered an entry answers it, after it has applied all earlier entries. So nothing from the index on was
 * confirmed if the leader that ordered the first entry halted at it, and no leader of a later term has ordered a request. The logs of
 * all members show the latter. The proof needs neither the members' versions nor their marks of applied entries, which lag after a kill.
 */
final class DroppedEntries {
    private static final int MOST_LISTED = 1_000;

    private final Recovery recovery;
    private final long index;
    private final List<String> listed = new ArrayList<>();
    private Optional<String> otherHalt = Optional.empty();
    private long requests;
    private boolean leaderHalted;
    private @Nullable OrderedEntry first;
    private long firstTerm;

    /**
     * Lets the recovery go on with a log that is committed up to the index: that of a node that has halted there, or that of the first
     * directory if it has the same entry. By Raft's log matching, the earlier entries are then equal too.
     */
    DroppedEntries(Recovery recovery, long index) throws IOException {
        this.recovery = recovery;
        this.index = index;
        List<Recovery.Survivor> halted = new ArrayList<>();
        for (Recovery.Survivor survivor : recovery.survivors()) {
            HaltFile.in(survivor.directory()).ifPresent(file -> {
                if (file.index() == index) {
                    halted.add(survivor);
                    leaderHalted |= file.ordered();
                } else if (file.index() > 0) {
                    otherHalt = Optional.of(
                            "the " + HaltFile.NAME + " of " + survivor.id() + " has '--before " + file.index() + "'");
                }
            });
        }
        otherHalt = otherHalt.filter(any -> halted.isEmpty());
        halted.stream().findFirst().ifPresent(recovery::choose);
        recovery.newest().log().forEachEntry(index, (entry, term) -> {
            if (entry.index() == index) {
                first = entry;
                firstTerm = term;
            }
        });
        Recovery.Survivor preferred = recovery.survivors().get(0);
        if (!halted.isEmpty() && preferred.log().appliedIndex() < index) {
            preferred.log().forEachEntry(index, (entry, term) -> {
                if (entry.index() == index && term == firstTerm) {
                    recovery.choose(preferred);
                }
            });
        }
        recovery.withNewestLog().log().forEachEntry(index, (entry, term) -> list(entry));
    }

    private void list(OrderedEntry entry) {
        for (Envelope envelope : entry.envelopes()) {
            if (requests++ < MOST_LISTED) {
                listed.add("  entry " + entry.index() + ": " + describe(envelope));
            }
        }
    }

    private static String describe(Envelope envelope) {
        try {
            StoredEntry.Request request = RequestText.of(envelope, false);
            return request.what() + request.id().map(id -> " (" + id + ")").orElse("");
        } catch (RuntimeException | StackOverflowError bugOfTheDecoder) {
            return OperationName.of(envelope);
        }
    }

    /** Returns the entry at the index. */
    OrderedEntry first() {
        if (first == null) {
            throw new NodeStartException("the log of " + recovery.newest().id() + " has no entry " + index
                    + " that could have failed; " + otherHalt.orElse("take the index from " + HaltFile.NAME));
        }
        return first;
    }

    /** Returns the range of entries, and a line for each of the first requests that the newest log still has. */
    List<String> lines() throws IOException {
        Recovery.Survivor newest = recovery.withNewestLog();
        long last = newest.log().index();
        List<SegmentFile> segments = newest.log().directory().segments();
        long firstStored = segments.isEmpty() ? last + 1 : segments.get(0).first();
        List<String> lines = new ArrayList<>(List.of("Entries that are dropped: " + index + " to " + last + "."));
        if (firstStored > index) {
            lines.add(
                    "Warning: " + newest.id() + " has applied entries " + index + " to " + (firstStored - 1)
                            + ", and its log no longer has them. Their requests are lost too, but are not counted or listed here.");
        }
        lines.add("Requests that are dropped: " + (firstStored > index ? "at least " : "") + requests + ".");
        lines.addAll(listed);
        if (requests > MOST_LISTED) {
            lines.add("  'ftq log dump " + ShellWord.of(newest.directory()) + " --from " + index + "' shows the rest.");
        }
        return lines;
    }

    /** Returns each gap in the proof, as far as the given directories show it. */
    List<String> doubts() throws IOException {
        Set<String> doubts = new LinkedHashSet<>();
        otherHalt.ifPresent(halt -> doubts.add("the index is probably wrong: " + halt));
        for (Recovery.Survivor survivor : recovery.survivors()) {
            if (survivor.log().appliedIndex() >= index) {
                doubts.add(survivor.id() + " has applied entry " + index);
            }
            survivor.log().forEachEntry(index, (entry, term) -> {
                if (term > firstTerm && !entry.envelopes().isEmpty()) {
                    doubts.add("a later leader has accepted requests");
                }
            });
        }
        if (!leaderHalted) {
            doubts.add(
                    "no " + HaltFile.NAME + " shows that the leader halted at entry " + index + " before it answered");
        }
        return List.copyOf(doubts);
    }
}
