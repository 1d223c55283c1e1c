package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.text.TextReader;

/**
 * The clusters that a user has started or chosen, the last one last. Each has a name that no other one has, because most
 * local clusters call themselves {@code local}. A file with a line for each: name, tab, place.
 */
public final class KnownClusters {
    /** What was not chosen for so many others is named by its directory or address. */
    private static final int MOST = 50;

    /** Locks of files are those of processes, not of threads. */
    private static final Object ONE_THREAD = new Object();

    private final Path file;
    private final Supplier<Optional<String>> current;

    /** One of them. */
    public record Known(String name, ClusterPlace place) {
        /** As messages have it: {@code five (/srv/five)}. */
        @Override
        public String toString() {
            return name.equals(place.text()) ? name : name + " (" + place + ")";
        }
    }

    /** @param current place that was perhaps chosen by a release which kept no list */
    KnownClusters(Path file, Supplier<Optional<String>> current) {
        this.file = file;
        this.current = current;
    }

    /** Those that are still there. */
    public List<Known> all() {
        List<Known> known = new ArrayList<>();
        for (String line : lines()) {
            String[] parts = line.split("\t", 2);
            if (parts.length == 2) {
                known.add(new Known(parts[0], new ClusterPlace(parts[1])));
            }
        }
        current.get().filter(KnownClusters::isOneLine).map(ClusterPlace::new).ifPresent(place -> {
            if (known.stream().noneMatch(one -> one.place().equals(place))) {
                known.add(new Known(free(lastPart(place), known), place));
            }
        });
        known.removeIf(
                one -> one.place().directory().filter(path -> !isCluster(path)).isPresent());
        return known;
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

    /**
     * Makes it the last one.
     *
     * @param wish its name if no other one has it; otherwise a number follows
     */
    Known add(ClusterPlace place, String wish) {
        return change(all -> {
            all.removeIf(known -> known.place().equals(place));
            Known added = new Known(free(wish, all), place);
            all.add(added);
            return added;
        });
    }

    /** Makes it the first one: it was stopped, so it is not what was current before any other. */
    public void retire(ClusterPlace place) {
        if (at(place).isPresent()) {
            change(all -> {
                List<Known> stopped = all.stream()
                        .filter(known -> known.place().equals(place))
                        .toList();
                all.removeAll(stopped);
                return all.addAll(0, stopped);
            });
        }
    }

    private <T> T change(Function<List<Known>, T> change) {
        synchronized (ONE_THREAD) {
            try {
                Files.createDirectories(file.getParent());
                Path lock = file.resolveSibling(file.getFileName() + ".lock");
                // Closing it gives the lock back.
                try (FileChannel channel =
                        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    channel.lock();
                    List<Known> all = all();
                    T result = change.apply(all);
                    write(all);
                    return result;
                }
            } catch (IOException e) {
                throw Failure.notKept(file, e);
            }
        }
    }

    private void write(List<Known> all) throws IOException {
        List<String> lines = all.subList(Math.max(0, all.size() - MOST), all.size()).stream()
                .map(known -> known.name() + "\t" + known.place())
                .toList();
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.write(next, lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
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

    private static boolean isTaken(String name, List<Known> others) {
        return others.stream().anyMatch(known -> known.name().equals(name));
    }

    private static boolean isCluster(Path directory) {
        return Files.exists(directory.resolve(ClusterChoice.FILE))
                || Files.exists(directory.resolve(ClusterChoice.GROUP_FILE));
    }

    private List<String> lines() {
        try {
            return TextReader.readOwnFile(file).lines().toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
