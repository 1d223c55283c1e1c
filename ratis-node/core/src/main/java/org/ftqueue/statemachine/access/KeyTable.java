package org.ftqueue.statemachine.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.TextSize;

/**
 * Whose each access key is, and until when. It has their hashes and never a key. Pure: see {@link StateMachine}.
 *
 * <p>A key that has ended stays, so that its holder hears that and its owner sees it, until its place is needed.
 */
final class KeyTable {
    private static final byte[] NOTHING = new byte[0];
    private static final long NEVER = Long.MAX_VALUE;
    private static final int TEXT_BYTES = 64;

    /** A key with its id, its hash and its entry in the map, without the name. */
    private static final int KEY_HEAP_BYTES = 232;

    /** By id. Replaced when something changes, so that it can be frozen. */
    private TreeMap<String, Key> keys = new TreeMap<>();

    /** Derived: when the last of those ends that do. */
    private long lastEndNanos;

    /** Derived: no key expires between the last entry and this time. */
    private long nextEndNanos;

    /** Derived: the bytes of heap that all keys take. */
    private long heapBytes;

    /** @param endNanos in elapsed time */
    private record Key(String name, String hash, long madeMillis, long endNanos) {
        boolean hasEnded(long elapsedNanos) {
            return endNanos <= elapsedNanos;
        }
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Whether time has to go on because a key will end. */
    boolean needsTime(long elapsedNanos) {
        return lastEndNanos > elapsedNanos;
    }

    /** Reports the names of the keys that expire after the first elapsed time, up to the second. */
    void forEachExpiring(long fromNanos, long toNanos, Consumer<String> names) {
        if (toNanos < nextEndNanos) {
            return;
        }
        nextEndNanos = NEVER;
        for (Key key : keys.values()) {
            if (!key.hasEnded(toNanos)) {
                nextEndNanos = Math.min(nextEndNanos, key.endNanos());
            } else if (!key.hasEnded(fromNanos)) {
                names.accept(key.name());
            }
        }
    }

    /** Null if the key with this id is good; else why it is not. */
    String fault(long elapsedNanos, String id) {
        Key key = keys.get(id);
        if (key == null) {
            return "there is no access key " + id + " here: it was revoked, or is for another cluster";
        }
        return key.hasEnded(elapsedNanos) ? "access key " + id + " of '" + key.name() + "' has ended" : null;
    }

    /** Who holds the key; empty if it is good for nothing, and {@link #fault} says why unless it is a forgery. */
    Optional<Identity> holder(long elapsedNanos, String id, String hash) {
        Key key = keys.get(id);
        return key == null || key.hasEnded(elapsedNanos) || !isEqual(key.hash(), hash)
                ? Optional.empty()
                : Optional.of(Identity.withKey(key.name(), id));
    }

    /** Takes the same time wherever they differ. */
    private static boolean isEqual(String one, String other) {
        return MessageDigest.isEqual(
                one.getBytes(StandardCharsets.US_ASCII), other.getBytes(StandardCharsets.US_ASCII));
    }

    Outcome add(Position at, long elapsedNanos, AccessCommand.AddKey add) {
        if (keys.containsKey(add.id())) {
            return Outcome.rejected(at, Reason.LIMIT_EXCEEDED, "there is a key " + add.id() + " already; make another");
        }
        TreeMap<String, Key> next = new TreeMap<>(keys);
        if (next.size() >= KeyInfo.MAX_KEYS) {
            Optional<String> over = next.entrySet().stream()
                    .filter(entry -> entry.getValue().hasEnded(elapsedNanos))
                    .min(Comparator.comparingLong(entry -> entry.getValue().endNanos()))
                    .map(Map.Entry::getKey);
            if (over.isEmpty()) {
                return Outcome.rejected(
                        at,
                        Reason.LIMIT_EXCEEDED,
                        "there are " + KeyInfo.MAX_KEYS + " access keys, which is the limit; revoke some");
            }
            next.remove(over.get());
        }
        long end =
                add.lifetimeMillis() == 0 ? NEVER : elapsedNanos + TimeUnit.MILLISECONDS.toNanos(add.lifetimeMillis());
        next.put(add.id(), new Key(add.name(), add.hash(), add.madeMillis(), end));
        replace(next);
        return new Outcome.Applied(at, NOTHING);
    }

    Outcome revoke(Position at, String id, Consumer<String> name) {
        if (!keys.containsKey(id)) {
            return Outcome.rejected(
                    at, Reason.NO_SUCH_GRANT, "there is no access key " + id + "; 'ftq access keys' lists them");
        }
        TreeMap<String, Key> next = new TreeMap<>(keys);
        name.accept(next.remove(id).name());
        replace(next);
        return new Outcome.Applied(at, NOTHING);
    }

    private void replace(TreeMap<String, Key> next) {
        keys = next;
        nextEndNanos = 0;
        heapBytes = next.values().stream()
                .mapToLong(key -> KEY_HEAP_BYTES + TextSize.of(key.name()))
                .sum();
        lastEndNanos = next.values().stream()
                .mapToLong(Key::endNanos)
                .filter(end -> end != NEVER)
                .max()
                .orElse(0);
    }

    /** By id. */
    List<KeyInfo> list(long elapsedNanos) {
        List<KeyInfo> all = new ArrayList<>();
        keys.forEach((id, key) -> {
            long left = TimeUnit.NANOSECONDS.toMillis(key.endNanos() - elapsedNanos);
            all.add(new KeyInfo(
                    id,
                    key.name(),
                    key.madeMillis(),
                    key.endNanos() == NEVER ? OptionalLong.empty() : OptionalLong.of(left)));
        });
        return all;
    }

    // ---- snapshots

    StateMachine.Frozen freeze() {
        TreeMap<String, Key> frozen = keys;
        return out -> {
            out.writeInt(frozen.size());
            for (Map.Entry<String, Key> entry : frozen.entrySet()) {
                Key key = entry.getValue();
                for (String text : List.of(entry.getKey(), key.name(), key.hash())) {
                    SnapshotFormat.writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
                }
                out.writeLong(key.madeMillis());
                out.writeLong(key.endNanos());
            }
        };
    }

    void restore(DataInputStream in) throws IOException {
        TreeMap<String, Key> next = new TreeMap<>();
        int count = SnapshotFormat.readCount(in, "access keys", KeyInfo.MAX_KEYS);
        for (int i = 0; i < count; i++) {
            String id = text(in, TEXT_BYTES);
            next.put(
                    id, new Key(text(in, Identity.MAX_NAME_BYTES), text(in, TEXT_BYTES), in.readLong(), in.readLong()));
        }
        replace(next);
    }

    private static String text(DataInputStream in, int most) throws IOException {
        return new String(SnapshotFormat.readBytes(in, "text", most), StandardCharsets.UTF_8);
    }

    void clear() {
        replace(new TreeMap<>());
    }
}
