package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;

/**
 * Reads the state directory of releases up to 0.10.0. Their {@code current} holds a place, and each line of {@code clusters} has a name, a
 * tab and a place. A place is a directory, the name of a context or, up to 0.9.0, addresses.
 */
record OlderState(Path state, KeptLine current) {
    /** Follow the addresses in each line of {@code certificates}, with tabs between them. */
    private static final List<ContextFile.Key> COLUMNS = List.of(
            ContextFile.Key.CERTIFICATE_FILE,
            ContextFile.Key.ACCESS_KEY_FILE,
            ContextFile.Key.PRIVATE_KEY_FILE,
            ContextFile.Key.AUTHORITY_FILE,
            ContextFile.Key.CLUSTER);

    boolean exists() {
        return Files.exists(state.resolve("clusters")) || currentPlace().isPresent();
    }

    private Optional<String> currentPlace() {
        return current.stored().filter(line -> line.startsWith("/") || line.contains(":"));
    }

    /** Gives each place a context through one of the two functions, which take a wish and return the name. Returns the names in order. */
    List<String> convert(
            BiFunction<Path, String, String> ofDirectory, BiFunction<ContextFile, String, String> ofAddresses) {
        Map<String, String> wishes = new LinkedHashMap<>();
        KeptLine.lines(state.resolve("clusters")).stream()
                .map(line -> line.split("\t", 2))
                .filter(row -> row.length == 2)
                .forEach(row -> wishes.put(row[1], row[0]));
        // The first releases kept no list.
        currentPlace().ifPresent(place -> wishes.putIfAbsent(place, place.substring(place.lastIndexOf('/') + 1)));
        Map<String, String> names = new HashMap<>();
        // A name that must change takes none that stays.
        wishes.entrySet().stream()
                .sorted(Comparator.comparing(
                        entry -> !ContextFile.NAME.matcher(entry.getValue()).matches()))
                .forEachOrdered(entry -> {
                    String place = entry.getKey();
                    try {
                        String name = place;
                        if (place.startsWith("/")) {
                            name = ofDirectory.apply(Path.of(place), entry.getValue());
                        } else if (place.contains(":")) {
                            name = ofAddresses.apply(contextOf(place), entry.getValue());
                        }
                        names.put(place, name);
                        current.replace(place, Optional.of(name));
                    } catch (IllegalArgumentException damaged) {
                        // If it is the current one, the next command says so.
                    }
                });
        return wishes.keySet().stream()
                .flatMap(place -> Stream.ofNullable(names.get(place)))
                .toList();
    }

    private ContextFile contextOf(String addresses) {
        ContextFile context = ContextFile.of(NodeAddress.parseList(addresses));
        for (String line : KeptLine.lines(state.resolve("certificates"))) {
            String[] fields = line.split("\t", -1);
            for (int i = 1; fields[0].equals(addresses) && i < fields.length && i <= COLUMNS.size(); i++) {
                context = context.with(COLUMNS.get(i - 1), fields[i]);
            }
        }
        return context;
    }

    /** Deletes the files that the contexts have replaced. */
    void delete() throws IOException {
        for (String file : List.of("resolved", "clusters", "certificates")) {
            Files.deleteIfExists(state.resolve(file));
        }
    }
}
