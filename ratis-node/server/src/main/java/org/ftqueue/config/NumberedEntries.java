package org.ftqueue.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.HostAndPort;

/**
 * The keys of a list whose entries are numbered without a gap, and have one port each: members of a group, data centres.
 *
 * @param entry what one of them is called in messages
 */
public record NumberedEntries(
        String entry,
        int firstId,
        ConfigKey<Integer> id,
        ConfigKey<String> host,
        ConfigKey<String> bind,
        ConfigKey<Integer> port) {

    public interface Constructor<T> {
        T make(int id, String host, String bind, int port);
    }

    /** In order of their ids; one whose id or port is wrong is left out. */
    public <T> List<T> read(Settings settings, Constructor<T> constructor) {
        SortedMap<Integer, T> entries = new TreeMap<>();
        SortedMap<Integer, String> paths = new TreeMap<>();
        Map<HostAndPort, Integer> taken = new HashMap<>();
        for (String path : settings.entries()) {
            Optional<Integer> itsId = settings.read(id, path);
            String itsHost = settings.read(host, path).orElseThrow();
            String itsBind = settings.read(bind, path, itsHost);
            Optional<Integer> itsPort = settings.read(port, path);
            itsId.ifPresent(number -> paths.put(number, path));
            if (itsId.isPresent() && itsPort.isPresent()) {
                entries.put(itsId.get(), constructor.make(itsId.get(), itsHost, itsBind, itsPort.get()));
                HostAndPort address = new HostAndPort(itsHost, itsPort.get());
                Integer other = taken.putIfAbsent(address, itsId.get());
                if (other != null) {
                    settings.reject(
                            port.path(path), "gives " + address + ", which is already used by " + entry + " " + other);
                }
            }
        }
        if (paths.size() == settings.entries().size()) {
            rejectGaps(settings, paths);
        }
        return List.copyOf(entries.values());
    }

    /** An id that is too high means that another one is missing. */
    private void rejectGaps(Settings settings, SortedMap<Integer, String> paths) {
        int count = paths.size();
        int lastId = firstId + count - 1;
        String range = count == 1
                ? "the id of the only " + entry + " is " + firstId
                : "the ids of " + count + " " + entry + "s are " + firstId + " to " + lastId;
        String missing = IntStream.rangeClosed(firstId, lastId)
                .filter(number -> !paths.containsKey(number))
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", "));
        paths.tailMap(lastId + 1)
                .forEach((number, path) -> settings.reject(
                        id.path(path),
                        "cannot be " + number + ": " + range + ", and " + entry + " " + missing + " is missing"));
    }
}
