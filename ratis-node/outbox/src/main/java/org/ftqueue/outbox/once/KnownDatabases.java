package org.ftqueue.outbox.once;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RunningWorkers;
import org.ftqueue.outbox.relay.Relay;
import org.jspecify.annotations.Nullable;

/** The databases that this program has named for {@link Once}, whose methods have no client. Each worker relays for them. Thread-safe. */
public final class KnownDatabases {
    /** Additions hold its monitor. */
    private static final List<Known> KNOWN = new CopyOnWriteArrayList<>();

    /** One DataSource. It is compared by identity, since a proxy may have no hash code. */
    static final class Known {
        private final WeakReference<DataSource> reference;
        private final Set<String> patterns = ConcurrentHashMap.newKeySet();
        private volatile @Nullable DataSource held;

        /** A framework runs it, in place of the workers. */
        private volatile @Nullable Relay relay;

        private Known(DataSource database) {
            this.reference = new WeakReference<>(database);
        }

        Optional<Relay> relay() {
            return Optional.ofNullable(relay);
        }

        /** Returns empty if the application has let go of it. */
        Optional<DataSource> source() {
            return Optional.ofNullable(held).or(() -> Optional.ofNullable(reference.get()));
        }

        /**
         * Visits the named schemas that may have a row with this condition, and then the table that a connection finds by itself. Blocks.
         *
         * @param condition has one parameter
         */
        void forEachTable(String condition, Object parameter, Consumer<OnceDatabase> visit) throws SQLException {
            OnceDatabase database = source().map(OnceDatabase::new).orElse(null);
            if (database == null) {
                return;
            }
            List<String> schemas = patterns.isEmpty()
                    ? List.of()
                    : database.autoCommitted(OnceTable::schemas).stream()
                            .filter(matcher())
                            .toList();
            database.withRow(schemas, condition, parameter)
                    .forEach(schema -> visit.accept(new OnceDatabase(database.source(), schema)));
            if (database.autoCommitted(OnceTable::exists)) {
                visit.accept(database);
            }
        }

        private Predicate<String> matcher() {
            return Pattern.compile(patterns.stream()
                            .map(each -> Stream.of(each.split("\\*", -1))
                                    .map(Pattern::quote)
                                    .collect(Collectors.joining(".*")))
                            .collect(Collectors.joining("|")))
                    .asMatchPredicate();
        }
    }

    static {
        RunningWorkers.follow(KnownDatabases::started, KnownDatabases::lastEnds);
    }

    private KnownDatabases() {}

    private static void started(JobStates client) {
        WorkerRelays.of(client).start();
        Sweeper.of(client).soon();
    }

    private static void lastEnds(JobStates client) {
        Sweeper sweeper = Sweeper.of(client);
        CompletableFuture<Void> swept = sweeper.lastRound();
        WorkerRelays.of(client).stopUnless(sweeper::hasWorker);
        swept.join();
    }

    /** Adds a database for as long as the application refers to it. The next process would not know one that only a job names. */
    public static void add(DataSource database) {
        if (!RunningWorkers.isInHandler() && find(database).isEmpty()) {
            change(database, known -> {});
        }
    }

    /** Adds a database until it is removed. */
    public static void name(DataSource database, @Nullable Relay relay, List<String> schemas) {
        schemas.forEach(each -> OnceTable.checked("schema", each));
        change(database, known -> {
            known.patterns.addAll(schemas);
            known.held = database;
            known.relay = relay == null ? known.relay : relay;
        });
    }

    private static void change(DataSource database, Consumer<Known> change) {
        synchronized (KNOWN) {
            if (find(database).isEmpty()) {
                KNOWN.add(new Known(database));
            }
            find(database).ifPresent(change);
        }
        RunningWorkers.clusters().forEach(KnownDatabases::started);
    }

    static Optional<Known> find(DataSource database) {
        return KNOWN.stream().filter(each -> each.reference.refersTo(database)).findAny();
    }

    /** Blocks while its relays move their last rows. */
    public static void remove(DataSource database) {
        synchronized (KNOWN) {
            KNOWN.removeIf(each -> each.reference.refersTo(database));
        }
        RunningWorkers.clusters().forEach(client -> WorkerRelays.of(client).stop(database));
    }

    static List<Known> all() {
        KNOWN.removeIf(known -> known.reference.refersTo(null));
        return List.copyOf(KNOWN);
    }
}
