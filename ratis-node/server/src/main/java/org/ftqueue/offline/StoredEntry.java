package org.ftqueue.offline;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.ordering.raft.disk.LogRecord;
import org.ftqueue.wire.LogEntryCodec;

/**
 * One entry of a log, as a person wants to see it.
 *
 * @param kind     {@code requests}, {@code time} for an entry without any, {@code members} or {@code commit}
 * @param position of its first byte in the file
 * @param bytes    that it takes there
 */
public record StoredEntry(
        long index, long term, String kind, Path file, long position, int bytes, List<Request> requests) {

    /**
     * One request in an entry, or what else it says.
     *
     * @param id   session and number; empty for what has none
     * @param what the operation and its subject, never a password or another secret
     */
    public record Request(Optional<String> id, String what) {}

    /** @param payload show items and messages, too */
    static StoredEntry of(LogRecord record, boolean payload) {
        LogRecord.Body body = record.body();
        if (body instanceof LogRecord.Requests requests) {
            List<Request> shown = LogEntryCodec.decode(requests.entry()).envelopes().stream()
                    .map(envelope -> RequestText.of(envelope, payload))
                    .toList();
            return entry(record, shown.isEmpty() ? "time" : "requests", shown);
        }
        if (body instanceof LogRecord.Members members) {
            String change = members.before().isEmpty() ? "" : ", until now " + names(members.before());
            return entry(record, "members", List.of(new Request(Optional.empty(), names(members.now()) + change)));
        }
        String committed = "through " + ((LogRecord.Committed) body).index();
        return entry(record, "commit", List.of(new Request(Optional.empty(), committed)));
    }

    private static StoredEntry entry(LogRecord record, String kind, List<Request> requests) {
        return new StoredEntry(
                record.index(), record.term(), kind, record.file(), record.position(), record.length(), requests);
    }

    private static String names(List<LogRecord.Member> members) {
        return String.join(" ", members.stream().map(LogRecord.Member::id).toList());
    }
}
