package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ConfigException;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.text.ShellWord;

/**
 * The contexts that ftq remembers: the files in the folder {@code contexts}. The file {@code recent} has their names in the order in which
 * they became current. Safe for use by several threads and processes.
 */
public final class KnownContexts {
    private static final int MOST_ADDRESSES = 16;

    /** Leaves space for a number. */
    private static final int LONGEST_WISH = 120;

    /** Locks of files are those of processes, not of threads. */
    private static final Object ONE_THREAD = new Object();

    private final Path state;
    private final KeptLine current;

    KnownContexts(Path state, KeptLine current) {
        this.state = state;
        this.current = current;
    }

    Path folder() {
        return state.resolve("contexts");
    }

    Path fileOf(String name) {
        return ContextFile.fileOf(state, name);
    }

    /** Returns the names, without those of deleted directories. The one that became current last is the last. */
    public List<String> names() {
        convertOlderState();
        return stored().stream().filter(name -> !isDeleted(name)).toList();
    }

    /** Returns the names that were current before this one, the latest first; all names if it is not known. */
    public List<String> before(String name) {
        List<String> before = new ArrayList<>();
        names().stream().takeWhile(other -> !other.equals(name)).forEach(other -> before.add(0, other));
        return before;
    }

    /** Returns the end of a message about a name that is not known. */
    public String choices() {
        String names = String.join(", ", names());
        return names.isEmpty() ? "'ftq local start' starts a cluster" : "there are " + names;
    }

    /** Reads the context of this name, or throws a {@link Failure}. */
    public ContextFile read(String name) {
        try {
            return ContextFile.remembered(state, name)
                    .orElseThrow(() -> Failure.configuration(
                            "there is no context '" + name + "' any more; choose one with 'ftq use'"));
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage() + ", after 'ftq use --forget " + ShellWord.of(name) + "'");
        }
    }

    /** Returns the context of this name; empty if there is none, or it is damaged. */
    public Optional<ContextFile> find(String name) {
        try {
            return ContextFile.remembered(state, name);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /** As {@link #find}; also empty for a context with a directory. */
    public Optional<ContextFile> remote(String name) {
        return find(name).filter(context -> context.directory().isEmpty());
    }

    /** Returns the directory of the context with this name; empty if it has none. */
    public Optional<Path> directoryOf(String name) {
        return find(name).flatMap(ContextFile::directory);
    }

    /** Returns the name of the context of this directory. */
    public Optional<String> at(Path directory) {
        convertOlderState();
        return storedAt(directory);
    }

    private Optional<String> storedAt(Path directory) {
        Optional<Path> wanted = Optional.of(canonical(directory));
        return stored().stream()
                .filter(name -> directoryOf(name).equals(wanted))
                .findFirst();
    }

    /** Returns the same path for each one that leads to a directory. */
    public static Path canonical(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException notThere) {
            return directory.toAbsolutePath().normalize();
        }
    }

    /**
     * Writes the context of a directory, and returns its name.
     *
     * @param wish the name of a new one if no other context has it; otherwise a number follows
     */
    public String add(Path directory, String wish) {
        try {
            return change(() -> keep(directory, wish));
        } catch (IllegalArgumentException notOneLine) {
            throw Failure.usage(String.valueOf(notOneLine.getMessage()));
        }
    }

    private String keep(Path directory, String wish) {
        ContextFile context;
        try {
            context = ClusterChoice.ofDirectory(directory, wish).contextOf(directory);
        } catch (Failure | ConfigException unreadable) {
            // The next command that uses the cluster reports it.
            context = ClusterChoice.located(ContextFile.of(List.of()), directory);
        }
        return keep(storedAt(directory).orElseGet(() -> free(wish)), context);
    }

    /** Tells the libraries what a directory says now, if it has a context. Returns the name of that context. */
    public Optional<String> refresh(Path directory, Supplier<ClusterChoice> cluster) {
        Optional<String> name = Optional.empty();
        try {
            name = at(directory);
            name.map(this::read).ifPresent(old -> update(old, cluster.get().contextOf(directory)));
        } catch (Failure unreadableOrReadOnly) {
            // The command itself needs only the directory.
        }
        return name;
    }

    /** Keeps a context under the name that the same cluster and identity have, or else under a free one that resembles the wish. */
    public String add(ContextFile context, String wish) {
        return change(() -> {
            for (String name : stored()) {
                Optional<ContextFile> same = remote(name)
                        .filter(old -> SameContext.hasCluster(old, context) && SameContext.hasIdentity(old, context));
                if (same.isPresent()) {
                    return keep(name, context.holdsIdentity() ? context : joined(context, same.get()));
                }
            }
            Optional<String> identity = context.get(ContextFile.Key.IDENTITY).filter(any -> isTaken(valid(wish)));
            return keep(free(identity.map(own -> valid(wish) + "-" + own).orElse(wish)), context);
        });
    }

    /** Returns the new context, with the addresses that were given for the old one after its own. */
    private static ContextFile joined(ContextFile next, ContextFile old) {
        List<NodeAddress> addresses = Stream.of(next, old)
                .flatMap(context -> context.addresses(ContextFile.Key.ADDRESSES).stream())
                .distinct()
                .limit(Math.max(
                        MOST_ADDRESSES,
                        next.addresses(ContextFile.Key.ADDRESSES).size()))
                .toList();
        ContextFile joined = next.with(ContextFile.Key.ADDRESSES, NodeAddress.join(addresses));
        if (next.get(ContextFile.Key.CLUSTER_ID).isEmpty()) {
            // The cluster is silent, so what it told before still counts.
            for (ContextFile.Key key : List.of(
                    ContextFile.Key.CLUSTER,
                    ContextFile.Key.CLUSTER_ID,
                    ContextFile.Key.MEMBERS,
                    ContextFile.Key.REACHABLE)) {
                joined = joined.with(key, next.get(key).or(() -> old.get(key)).orElse(""));
            }
        }
        return joined;
    }

    /**
     * Keeps a context under exactly this name, and returns the name.
     *
     * @throws Failure if the name is not valid, or that of another cluster, or of a context that holds another identity
     */
    public String put(String name, ContextFile context) {
        requireValid(name);
        return change(() -> {
            Optional<ContextFile> replaced = remote(name)
                    .filter(old -> SameContext.hasCluster(old, context))
                    .filter(old -> !old.holdsIdentity() || SameContext.hasIdentity(old, context));
            if (isTaken(name) && replaced.isEmpty()) {
                throw taken(name);
            }
            return keep(name, context);
        });
    }

    /** Replaces the content of a remembered context, unless it has been changed or forgotten since it was read. */
    public void update(ContextFile read, ContextFile next) {
        String name = read.name().orElseThrow();
        if (!next.text().equals(read.text())) {
            change(() ->
                    find(name).filter(now -> now.text().equals(read.text())).map(now -> keep(name, next)));
        }
    }

    /** Gives a context another name, and returns that. It stays current if it is. */
    public String rename(String old, String name) {
        requireValid(name);
        return old.equals(name)
                ? name
                : change(() -> {
                    if (isTaken(name)) {
                        throw taken(name);
                    }
                    keep(name, read(old));
                    current.replace(old, Optional.of(name));
                    order(stored().stream()
                            .filter(other -> !other.equals(name))
                            .map(other -> other.equals(old) ? name : other));
                    drop(old);
                    return name;
                });
    }

    /** Removes a context, with its copy of a key. If it was the current one, none is afterwards. A cluster's directory stays. */
    public void forget(String name) {
        change(() -> drop(name));
    }

    /** Makes it the last one. */
    void chosen(String name) {
        change(() -> order(Stream.concat(others(name), Stream.of(name))));
    }

    /** Makes it the first one: it was stopped, so it is not what was current before any other. */
    public void retire(String name) {
        change(() -> order(Stream.concat(Stream.of(name), others(name))));
    }

    private Stream<String> others(String name) {
        return stored().stream().filter(other -> !other.equals(name));
    }

    private String keep(String name, ContextFile context) {
        if (isDeleted(name)) {
            drop(name);
        }
        try {
            if (!Files.exists(folder())) {
                FileAccess.createDirectory(folder());
                FileAccess.give(folder(), state);
            }
            context.write(fileOf(name));
            if (!context.holdsIdentity()) {
                // Any command may write it, also one under sudo.
                FileAccess.give(fileOf(name), state);
            }
            return name;
        } catch (IOException e) {
            throw Failure.notKept(fileOf(name), e);
        }
    }

    private boolean drop(String name) {
        try {
            current.replace(name, Optional.empty());
            return Files.deleteIfExists(fileOf(name));
        } catch (IOException e) {
            throw Failure.notKept(fileOf(name), e);
        }
    }

    private Path order(Stream<String> names) {
        Path file = state.resolve("recent");
        try {
            return Files.move(
                    Files.write(state.resolve("recent.new"), names.toList()), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw Failure.notKept(file, e);
        }
    }

    /** Gives each entry of a release up to 0.10.0 its file, unless that has been done. */
    void convertOlderState() {
        if (new OlderState(state, current).exists()) {
            change(() -> true);
        }
    }

    private <T> T change(Supplier<T> change) {
        synchronized (ONE_THREAD) {
            // Earlier releases take the same lock.
            Path lock = state.resolve("clusters.lock");
            try {
                Files.createDirectories(state);
                // Closing it gives the lock back.
                try (FileChannel channel =
                        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    channel.lock();
                    OlderState older = new OlderState(state, current);
                    if (older.exists()) {
                        order(older.convert(this::keep, (context, wish) -> keep(free(wish), context)).stream());
                        older.delete();
                    }
                    // The current one stays, so that commands say what has become of it.
                    others(current.stored().orElse("")).filter(this::isDeleted).forEach(this::drop);
                    return change.get();
                }
            } catch (IOException e) {
                throw Failure.notKept(lock, e);
            }
        }
    }

    private List<String> stored() {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder())) {
            for (Path file : files) {
                String name = file.getFileName().toString().split("\\.", 2)[0];
                if (ContextFile.NAME.matcher(name).matches() && file.equals(fileOf(name))) {
                    names.add(name);
                }
            }
        } catch (IOException none) {
            return List.of();
        }
        List<String> recent = KeptLine.lines(state.resolve("recent"));
        names.sort(Comparator.<String>comparingInt(recent::indexOf).thenComparing(Comparator.naturalOrder()));
        return names;
    }

    private boolean isDeleted(String name) {
        return directoryOf(name)
                .filter(directory -> !TargetKind.CLUSTER.isIn(directory) && !TargetKind.GROUP.isIn(directory))
                .isPresent();
    }

    /** Throws a {@link Failure} unless a context can have this name. */
    public static void requireValid(String name) {
        if (!ContextFile.NAME.matcher(name).matches()) {
            throw Failure.usage("'" + name + "' cannot be the name of a context, which has 1 to 128 letters, digits,"
                    + " '_' or '-', and does not begin with '-'");
        }
    }

    private static Failure taken(String name) {
        return Failure.configuration("the context '" + name + "' is that of another cluster or identity; rename it with"
                + " 'ftq use " + ShellWord.of(name) + " --as NAME', or remove it with 'ftq use --forget "
                + ShellWord.of(name) + "'");
    }

    private static String valid(String wish) {
        String name = wish.replaceAll("[^A-Za-z0-9_-]+", "-").replaceAll("^-+", "");
        return name.isEmpty() ? "cluster" : name.substring(0, Math.min(LONGEST_WISH, name.length()));
    }

    private String free(String wish) {
        String name = valid(wish);
        for (int number = 2; isTaken(name); number++) {
            name = valid(wish) + "-" + number;
        }
        return name;
    }

    /** Some file systems do not tell capitals from small letters. */
    private boolean isTaken(String name) {
        return stored().stream().anyMatch(other -> other.equalsIgnoreCase(name) && !isDeleted(other));
    }
}
