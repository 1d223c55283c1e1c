package org.ftqueue.it.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The data that each release stored, and the names that the previous release showed. In a list of names, a line is {@code NAME = MEANING}.
 * A name may go away or change its meaning only if the {@link ChangeLog} has the step.
 *
 * <p>Every build leaves its own lists in {@code target/release}; {@code integration-tests/keep-release} makes them those of
 * a release.
 */
public final class Releases {
    /** The names of the previous release. */
    static final Path SHOWN = Path.of("src", "test", "resources", "shown");

    private static final Path KEPT = Path.of("src", "test", "resources", "releases");
    private static final Path OF_THIS_BUILD = Path.of("target", "release");
    private static final String MEANS = " = ";

    /** Whether what a name meant in a release still holds. */
    @FunctionalInterface
    public interface Keeping {
        /** Nothing but the same meaning will do. */
        Keeping EXACTLY = (name, before, now) -> before.equals(now.get(name));

        /** More may follow: whoever counts columns finds them where they were. */
        Keeping BEGINNING = (name, before, now) -> (now.getOrDefault(name, "") + ",").startsWith(before + ",");

        /** @param now all names of this build */
        boolean keeps(String name, String before, SortedMap<String, String> now);
    }

    private Releases() {}

    /** This file of every release that has one, the oldest release first. */
    public static List<Path> files(String name) {
        try (Stream<Path> releases = Files.list(KEPT)) {
            return releases.map(release -> release.resolve(name))
                    .filter(Files::exists)
                    .sorted(Comparator.comparing(Releases::versionOf, Arrays::compare))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int[] versionOf(Path file) {
        return Stream.of(file.getParent().getFileName().toString().split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /** Where this build leaves the file that the next release has under this name. */
    public static Path ofThisBuild(String name) {
        try {
            Path file = OF_THIS_BUILD.resolve(name);
            Files.createDirectories(file.getParent());
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails if a shown name is gone or changed without a step in the change log, and leaves {@code now} for the next one. */
    public static void check(String list, SortedMap<String, String> now, Keeping keeping) {
        write(ofThisBuild(list), now);
        check(list, name -> true, now, keeping);
    }

    /** The same for what one command has in a list that several tests make together. */
    public static void checkCommand(String list, String command, SortedMap<String, String> now, Keeping keeping) {
        write(ofThisBuild(list.replace(".txt", "/") + command.replace(' ', '-')), now);
        check(list, name -> name.equals(command) || name.startsWith(command + ": "), now, keeping);
    }

    static void check(String list, Predicate<String> concerned, SortedMap<String, String> now, Keeping keeping) {
        List<Break> breaks = new ArrayList<>();
        read(SHOWN.resolve(list)).forEach((name, before) -> {
            if (concerned.test(name) && !keeping.keeps(name, before, now)) {
                breaks.add(new Break(name, "was '" + before + "', is " + now.getOrDefault(name, "gone")));
            }
        });
        ChangeLog.ofThisVersion().assertLists(breaks);
    }

    static void write(Path file, SortedMap<String, String> names) {
        List<String> lines = new ArrayList<>();
        names.forEach((name, meaning) -> lines.add(name + MEANS + meaning));
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SortedMap<String, String> read(Path file) {
        SortedMap<String, String> names = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(file)) {
                int means = line.indexOf(MEANS);
                names.put(line.substring(0, means), line.substring(means + MEANS.length()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }
}
