package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.text.TextReader;

/**
 * The contexts that ftq remembers, each under a name that no other one has. The file {@code clusters} has a line for each: name, tab,
 * {@linkplain ClusterPlace place}. The one that became current last is the last. A context without a directory has a file of its own.
 * Safe for use by several threads and processes.
 */
public final class KnownContexts {
    /** A directory that was not chosen for so many others leaves the list. A context with a file may hold the only copy of a key. */
    private static final int MOST_DIRECTORIES = 50;

    private static final int MOST_ADDRESSES = 16;

    /** Leaves space for a number. */
    private static final int LONGEST_WISH = 120;

    /** Locks of files are those of processes, not of threads. */
    private static final Object ONE_THREAD = new Object();

    private final Path state;
    private final Path file;
    private final KeptLine current;

    /** One of them. */
    public record Known(String name, ClusterPlace place) {}

    KnownContexts(Path state, KeptLine current) {
        this.state = state;
        this.file = state.resolve("clusters");
        this.current = current;
    }

    Path file() {
        return file;
    }

    /** Returns those that are still there. Converts the entries of earlier releases, which have addresses as their place. */
    public List<Known> all() {
        List<Known> known = stored();
        return known.stream().anyMatch(one -> one.place().isAddresses()) ? change(all -> all) : known;
    }

    public Optional<Known> named(String name) {
        return all().stream().filter(known -> known.name().equals(name)).findFirst();
    }

    public Optional<Known> at(ClusterPlace place) {
        return all().stream().filter(known -> known.place().equals(place)).findFirst();
    }

    /** Those that were chosen before this one, the latest first; all others if it is not known. */
    public List<Known> before(ClusterPlace place) {
        List<Known> before = new ArrayList<>();
        for (Known known : all()) {
            if (known.place().equals(place)) {
                break;
            }
            before.add(0, known);
        }
        return before;
    }

    /** Returns the end of a message about a name that is not known. */
    public String choices() {
        String names = all().stream().map(Known::name).collect(Collectors.joining(", "));
        return names.isEmpty() ? "'ftq local start' starts a cluster" : "there are " + names;
    }

    /** Reads the context of this name, which has no directory, or throws a {@link Failure}. */
    public Context read(String name) {
        Path own = fileOf(name);
        if (!Files.exists(own)) {
            throw Failure.configuration("there is no context '" + name + "' any more; choose one with 'ftq use'");
        }
        try {
            return new Context(ContextFile.readRemembered(own), Optional.of(name), Optional.of(own));
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage() + ", after 'ftq use --forget " + ShellWord.of(name) + "'");
        }
    }

    /** Returns the file of an entry; empty if it has a directory, or is damaged. */
    public Optional<ContextFile> contentOf(Known known) {
        try {
            return known.place().context().map(name -> read(name).content());
        } catch (Failure damaged) {
            return Optional.empty();
        }
    }

    Path fileOf(String name) {
        return ContextFile.fileOf(state, name).toAbsolutePath();
    }

    /**
     * Returns the entry of this directory, which is added if there is none.
     *
     * @param wish its name if no other one has it; otherwise a number follows
     */
    public Known add(ClusterPlace directory, String wish) {
        return change(all -> all.stream()
                .filter(known -> known.place().equals(directory))
                .findFirst()
                .orElseGet(() -> addFirst(new Known(free(wish, all), directory), all)));
    }

    /** Keeps a context under the name that the same cluster and identity have, or else under a free one that resembles the wish. */
    public Known add(ContextFile context, String wish) {
        return change(all -> {
            for (Known known : all) {
                Optional<ContextFile> same = contentOf(known)
                        .filter(old -> SameContext.hasCluster(old, context) && SameContext.hasIdentity(old, context));
                if (same.isPresent()) {
                    return keep(known.name(), context.holdsIdentity() ? context : joined(context, same.get()), all);
                }
            }
            String name = valid(wish);
            Optional<String> identity = context.get(ContextFile.Key.IDENTITY).filter(any -> isTaken(name, all));
            return keep(free(identity.map(own -> valid(name + "-" + own)).orElse(name), all), context, all);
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
     * Keeps a context under exactly this name.
     *
     * @throws Failure if the name is not valid, or that of another cluster, or of a context that holds another identity
     */
    public Known put(String name, ContextFile context) {
        requireValid(name);
        return change(all -> {
            boolean replaces = all.stream()
                    .filter(known -> known.name().equals(name))
                    .allMatch(known -> contentOf(known)
                            .filter(old -> SameContext.hasCluster(old, context))
                            .filter(old -> !old.holdsIdentity() || SameContext.hasIdentity(old, context))
                            .isPresent());
            if (!replaces) {
                throw taken(name);
            }
            return keep(name, context, all);
        });
    }

    /** Replaces the content of a remembered context, unless it has been changed or forgotten since it was read. */
    public void update(Context read, ContextFile next) {
        String name = read.name().orElseThrow();
        change(all -> all.stream()
                .filter(known -> known.name().equals(name))
                .filter(known -> contentOf(known)
                        .filter(now -> now.text().equals(read.content().text()))
                        .isPresent())
                .findFirst()
                .map(known -> keep(name, next, all)));
    }

    /** Gives an entry another name, and returns it. It stays current if it is. */
    public Known rename(Known old, String name) {
        if (old.name().equals(name)) {
            return old;
        }
        requireValid(name);
        return change(all -> {
            if (isTaken(name, all)) {
                throw taken(name);
            }
            Known renamed = new Known(name, old.place());
            if (old.place().context().isPresent()) {
                writeContext(name, read(old.name()).content());
                renamed = new Known(name, new ClusterPlace(name));
                current.replace(old.name(), Optional.of(name));
            }
            all.add(all.indexOf(old) + 1, renamed);
            drop(old, all);
            return renamed;
        });
    }

    /** Removes an entry with its file. A cluster's directory stays. */
    void forget(Known known) {
        change(all -> drop(known, all));
    }

    /** Makes it the last one. */
    void chosen(Known known) {
        change(all -> {
            all.remove(known);
            return all.add(known);
        });
    }

    /** Makes it the first one: it was stopped, so it is not what was current before any other. */
    public void retire(ClusterPlace place) {
        at(place).ifPresent(known -> change(all -> addFirst(known, all)));
    }

    private static Known addFirst(Known known, List<Known> all) {
        all.remove(known);
        all.add(0, known);
        return known;
    }

    private Known keep(String name, ContextFile context, List<Known> all) {
        writeContext(name, context);
        Known known = new Known(name, new ClusterPlace(name));
        return all.contains(known) ? known : addFirst(known, all);
    }

    private void writeContext(String name, ContextFile context) {
        Path own = fileOf(name);
        try {
            FileAccess.createDirectory(Objects.requireNonNull(own.getParent()));
            context.write(own);
        } catch (IOException e) {
            throw Failure.notKept(own, e);
        }
    }

    private boolean drop(Known known, List<Known> all) {
        try {
            if (known.place().context().isPresent()) {
                Files.deleteIfExists(fileOf(known.name()));
            }
            return all.remove(known);
        } catch (IOException e) {
            throw Failure.notKept(fileOf(known.name()), e);
        }
    }

    private <T> T change(Function<List<Known>, T> change) {
        synchronized (ONE_THREAD) {
            try {
                Files.createDirectories(state);
                Path lock = file.resolveSibling(file.getFileName() + ".lock");
                // Closing it gives the lock back.
                try (FileChannel channel =
                        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    channel.lock();
                    List<Known> all = stored();
                    List.copyOf(all).stream()
                            .filter(old -> old.place().isAddresses())
                            .forEach(old -> convert(old, all));
                    List<Known> before = List.copyOf(all);
                    T result = change.apply(all);
                    write(all, before);
                    return result;
                }
            } catch (IOException e) {
                throw Failure.notKept(file, e);
            }
        }
    }

    /** Gives an entry of an earlier release a file. It loses its name only if that is no valid one, such as an address. */
    private void convert(Known old, List<Known> all) {
        int at = all.indexOf(old);
        all.remove(at);
        String name = free(valid(old.name()), all);
        try {
            writeContext(name, OlderCertificates.contextOf(old.place().text(), state.resolve("certificates")));
        } catch (IllegalArgumentException damaged) {
            return;
        }
        all.add(at, new Known(name, new ClusterPlace(name)));
        current.replace(old.place().text(), Optional.of(name));
    }

    private List<Known> stored() {
        List<Known> known = new ArrayList<>();
        for (String line : lines()) {
            String[] parts = line.split("\t", 2);
            if (parts.length == 2) {
                known.add(new Known(parts[0], new ClusterPlace(parts[1])));
            }
        }
        // The first releases kept no list.
        current.stored().filter(KnownContexts::isOneLine).map(ClusterPlace::new).ifPresent(place -> {
            if (place.context().isEmpty()
                    && known.stream().noneMatch(one -> one.place().equals(place))) {
                known.add(new Known(free(lastPart(place), known), place));
            }
        });
        known.removeIf(one -> !exists(one.place()));
        return known;
    }

    private boolean exists(ClusterPlace place) {
        return place.directory()
                .map(directory ->
                        Files.exists(directory.resolve(ClusterChoice.FILE)) || TargetKind.GROUP.isIn(directory))
                .or(() -> place.context().map(name -> Files.exists(fileOf(name))))
                .orElseGet(place::isAddresses);
    }

    /** Drops the oldest directories beyond the limit, but none that this change has added. */
    private void write(List<Known> all, List<Known> before) throws IOException {
        List<Known> directories = all.stream()
                .filter(known -> known.place().directory().isPresent())
                .toList();
        List<Known> dropped = directories.stream()
                .filter(before::contains)
                .limit(Math.max(0, directories.size() - MOST_DIRECTORIES))
                .toList();
        List<String> lines = all.stream()
                .filter(known -> !dropped.contains(known))
                .map(known -> known.name() + "\t" + known.place())
                .toList();
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.write(next, lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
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

    private static String free(String wish, List<Known> others) {
        String name = wish;
        for (int number = 2; isTaken(name, others); number++) {
            name = wish + "-" + number;
        }
        return name;
    }

    private static boolean isOneLine(String text) {
        return text.chars().noneMatch(Character::isISOControl);
    }

    private static String lastPart(ClusterPlace place) {
        return place.directory().map(path -> String.valueOf(path.getFileName())).orElse(place.text());
    }

    /** Some file systems do not tell capitals from small letters. */
    private static boolean isTaken(String name, List<Known> others) {
        return others.stream().anyMatch(known -> known.name().equalsIgnoreCase(name));
    }

    private List<String> lines() {
        try {
            return TextReader.readOwnFile(file).lines().toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
