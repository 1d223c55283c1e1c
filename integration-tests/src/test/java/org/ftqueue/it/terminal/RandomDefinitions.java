package org.ftqueue.it.terminal;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.Dice;

/**
 * A random file of definitions, in the very form that an export has. It is made without the code that it tests.
 *
 * @param queues the lines of each queue, by label
 * @param rest   the schedules and grants
 */
record RandomDefinitions(String prefix, SortedMap<String, String> queues, String rest) {
    /** Each is a key and its values, none of which is a default. */
    private static final List<String> SETTINGS = List.of(
            "maxDeliveries none 3",
            "deadLetters failed lost",
            "dropExpired true",
            "maxItems 2 500",
            "maxBytes 1000 1GiB",
            "rate 5/m 100/s",
            "maxLeased 1 9",
            "keepDone 1h 2d");

    private static final List<String> OF_GROUPS =
            List.of("groupMaxLeased 1 2", "groupRate 1/s 3/h", "groupMaxItems 7 8");

    private static final List<String> OF_SCHEDULES = List.of("unique true", "ttl 1h 2h", "group a b");

    /** All its labels and names begin with the prefix. */
    static RandomDefinitions draw(String prefix, Dice dice) {
        SortedMap<String, String> queues = new TreeMap<>();
        for (String name : List.of("a", "b", "c", "d")) {
            if (name.equals("a") || dice.percent(70)) {
                queues.put(
                        prefix + name,
                        some(SETTINGS, dice)
                                + (dice.percent(30) ? "    fair: true\n" + some(OF_GROUPS, dice) : "")
                                + some(List.of("skipDead true", "visibilityTimeout 0s 5m"), dice));
            }
        }
        StringBuilder schedules = new StringBuilder();
        StringBuilder grants = new StringBuilder();
        for (String name : List.of("p", "q", "r")) {
            if (dice.percent(60)) {
                schedules
                        .append("  " + prefix + name + ":\n")
                        .append(dice.oneOf(
                                "    every: 366d\n",
                                "    cron: \"0 3 29 2 *\"\n" + some(List.of("zone Asia/Tokyo"), dice)))
                        .append("    queue: " + dice.oneOf(queues.keySet().toArray(String[]::new)) + "\n    item: "
                                + dice.oneOf("x", "\"007\"", "\"*\"") + "\n" + some(OF_SCHEDULES, dice));
            }
            String rights = some(
                            Stream.of("\"" + prefix + "*\"", prefix + "a")
                                    .map(pattern -> pattern + " [push] [push,take] [read,manage]")
                                    .toList(),
                            dice)
                    .replace(",", ", ");
            grants.append(rights.isEmpty() ? "" : "  " + name + ":\n" + rights);
        }
        return new RandomDefinitions(
                prefix,
                queues,
                (schedules.isEmpty() ? "" : "schedules:\n" + schedules)
                        + (grants.isEmpty() ? "grants: {}\n" : "grants:\n" + grants));
    }

    private static String some(List<String> keys, Dice dice) {
        return keys.stream()
                .filter(key -> dice.percent(50))
                .map(key -> key.split(" "))
                .map(words -> "    " + words[0] + ": " + words[1 + dice.below(words.length - 1)] + "\n")
                .collect(Collectors.joining());
    }

    /** Returns this file with the queues that only an earlier one has. */
    RandomDefinitions after(RandomDefinitions earlier) {
        SortedMap<String, String> all = new TreeMap<>(earlier.queues);
        all.putAll(queues);
        return new RandomDefinitions(prefix, all, rest);
    }

    boolean isFair(String label) {
        return queues.get(label).contains("fair");
    }

    String yaml() {
        StringBuilder out = new StringBuilder("scope: [\"" + prefix + "*\"]\nqueues:\n");
        queues.forEach((label, lines) -> out.append("  " + label + (lines.isEmpty() ? ": {}\n" : ":\n" + lines)));
        return out + rest;
    }
}
