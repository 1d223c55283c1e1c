package org.ftqueue.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads a large file as {@link YamlValue}s, with aliases and merge keys resolved. It works on the parser's events, so it refuses a file
 * that is too deep or too large before that is in memory. An alias counts as much as the value that it stands for.
 */
public final class YamlTree {
    private static final int MAX_DEPTH = 16;

    /** The size is the number of characters, plus this for each key and value. */
    private static final int SIZE_OF_VALUE = 32;

    private static final long MAX_SIZE = 32L << 20;

    private final String file;
    private final Iterator<Event> events;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long size;

    private record Anchored(YamlValue value, long size) {}

    private YamlTree(String file, String yaml) {
        this.file = file;
        // With a smaller buffer, a long scalar takes quadratic time.
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file)
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(yaml.length() + 1)
                .build();
        this.events = new Parse(settings).parseString(yaml).iterator();
    }

    /**
     * Returns the only document of a file; empty if it has none.
     *
     * @throws ConfigException if the text is no YAML, has tags or several documents, or exceeds a bound
     */
    public static Optional<YamlValue> read(String file, String yaml) {
        try {
            return new YamlTree(file, yaml).document();
        } catch (YamlEngineException e) {
            ConfigException mistake = YamlMistake.of(file, yaml, e);
            String line = mistake.mistakes().get(0);
            if (line.contains("'@")) {
                throw new ConfigException(List.of(line + "; put a text that begins with @ in quotes"));
            }
            throw line.contains("scanning an alias")
                    ? new ConfigException(List.of(line + "; put a text that begins with * in quotes"))
                    : mistake;
        }
    }

    private Optional<YamlValue> document() {
        Optional<YamlValue> root = Optional.empty();
        while (events.hasNext()) {
            if (events.next() instanceof NodeEvent first) {
                YamlValue next = value(first, 0);
                if (root.isPresent() && !next.isNull()) {
                    throw mistake(first, "a second document begins here; remove the line '---', or use two files");
                }
                root = next.isNull() ? root : Optional.of(next);
            }
        }
        return root;
    }

    private YamlValue value(Event first, int depth) {
        if (depth > MAX_DEPTH) {
            throw mistake(first, "nested more than " + MAX_DEPTH + " levels deep");
        } else if (first instanceof AliasEvent alias) {
            Anchored known = anchors.get(alias.getAlias().getValue());
            if (known == null) {
                throw mistake(first, "this alias names no earlier anchor; put a text that begins with * in quotes");
            }
            count(first, known.size());
            return known.value();
        }
        long before = size;
        count(first, SIZE_OF_VALUE);
        Optional<String> tag =
                first instanceof ScalarEvent scalar ? scalar.getTag() : ((CollectionStartEvent) first).getTag();
        if (tag.isPresent()) {
            throw mistake(first, "tags are not supported; put a text that begins with ! in quotes");
        }
        YamlValue value = first instanceof ScalarEvent scalar
                ? scalar(scalar)
                : first instanceof SequenceStartEvent ? sequence(first, depth) : mapping(first, depth);
        ((NodeEvent) first)
                .getAnchor()
                .ifPresent(anchor -> anchors.put(anchor.getValue(), new Anchored(value, size - before)));
        return value;
    }

    private YamlValue scalar(ScalarEvent event) {
        String text = event.getValue();
        count(event, text.length());
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw mistake(event, "an escape stands for half of a surrogate pair; write the whole character");
        }
        return new YamlValue.Scalar(line(event), text, !event.isPlain());
    }

    private YamlValue sequence(Event start, int depth) {
        List<YamlValue> values = new ArrayList<>();
        for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
            values.add(value(next, depth + 1));
        }
        return new YamlValue.Sequence(line(start), List.copyOf(values));
    }

    private YamlValue mapping(Event start, int depth) {
        List<YamlValue.Pair> pairs = new ArrayList<>();
        List<YamlValue> merged = new ArrayList<>();
        for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
            if (!(value(next, depth + 1) instanceof YamlValue.Scalar key)) {
                throw mistake(next, "a key is a single text; put it in quotes if it has brackets or braces");
            }
            YamlValue value = value(events.next(), depth + 1);
            if (key.text().equals("<<") && !key.quoted()) {
                merged.addAll(value instanceof YamlValue.Sequence several ? several.values() : List.of(value));
            } else {
                pairs.add(new YamlValue.Pair(line(next), key.text(), value));
            }
        }
        Set<String> taken = pairs.stream().map(YamlValue.Pair::key).collect(Collectors.toCollection(HashSet::new));
        for (YamlValue each : merged) {
            if (!(each instanceof YamlValue.Mapping source)) {
                throw mistake(start, "'<<' takes the alias of a mapping, as in '<<: *defaults'");
            }
            source.pairs().stream().filter(pair -> !taken.contains(pair.key())).forEach(pairs::add);
            source.pairs().forEach(pair -> taken.add(pair.key()));
        }
        return new YamlValue.Mapping(line(start), List.copyOf(pairs));
    }

    private void count(Event at, long more) {
        size += more;
        if (size > MAX_SIZE) {
            throw mistake(at, "too many values, counting those that aliases stand for; split the file");
        }
    }

    private ConfigException mistake(Event at, String problem) {
        return new ConfigException(List.of(file + ":" + line(at) + ": " + problem));
    }

    private static int line(Event event) {
        return YamlMistake.line(event.getStartMark());
    }
}
