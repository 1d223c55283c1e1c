package org.ftqueue.env;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * The further users whom a server serves. A name can resolve only later, or to another id: a directory service may be late at boot, and
 * systemd's dynamic users exist only while they run. So the names are looked up again before a caller is refused. Thread-safe.
 */
final class NamedUsers {
    /** Returns the id of a name; may block. */
    interface Directory {
        long idOf(String name) throws IOException;
    }

    private final List<String> names;
    private final Directory directory;
    private final Map<String, Long> ids = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private CompletableFuture<Void> lookup = CompletableFuture.completedFuture(null);

    /** Looks the names up, and tells {@code unknown} why a name has no id. Blocks. */
    NamedUsers(List<String> names, Directory directory, Consumer<String> unknown) {
        this.names = List.copyOf(names);
        this.directory = directory;
        lookUp(unknown);
    }

    /** A name that does not resolve keeps its last id. */
    private void lookUp(Consumer<String> unknown) {
        for (String name : names) {
            try {
                ids.put(name, directory.idOf(name));
            } catch (IOException e) {
                unknown.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns whether a name had this id at the last lookup. */
    boolean has(long id) {
        return ids.containsValue(id);
    }

    /** Returns whether a name has this id now. Does not block; callers share the lookup that is running. */
    synchronized CompletableFuture<Boolean> hasNow(long id) {
        if (has(id) || names.isEmpty()) {
            return CompletableFuture.completedFuture(has(id));
        }
        if (lookup.isDone()) {
            lookup = CompletableFuture.runAsync(
                    () -> lookUp(why -> {}), task -> DaemonThreads.start("user-names", task));
        }
        return lookup.thenApply(done -> has(id));
    }
}
