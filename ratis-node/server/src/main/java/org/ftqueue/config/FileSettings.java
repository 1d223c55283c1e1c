package org.ftqueue.config;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.config.ConfigKey.Section;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Lays the tree of a YAML file out flat, one text for each path, with the line where it stands. */
final class FileSettings {
    private final ConfigSchema schema;
    private final String file;
    private final Settings settings;
    private final ConfigErrors errors;

    private FileSettings(ConfigSchema schema, String file, Settings settings) {
        this.schema = schema;
        this.file = file;
        this.settings = settings;
        this.errors = settings.errors();
    }

    /**
     * Adds what the file says.
     *
     * @throws ConfigException if it is no YAML at all
     */
    static void add(ConfigSchema schema, String file, String yaml, Settings settings) {
        new FileSettings(schema, file, settings).top(compose(file, yaml));
    }

    /**
     * What stands at the top of the file, whatever it is; empty if that is no mapping.
     *
     * @throws ConfigException if it is no YAML at all
     */
    static List<String> topKeys(String file, String yaml) {
        return compose(file, yaml) instanceof MappingNode mapping ? keys(mapping) : List.of();
    }

    private static Node compose(String file, String yaml) {
        try {
            Optional<Node> root =
                    new Compose(LoadSettings.builder().setLabel(file).build()).composeString(yaml);
            return root.orElseThrow(
                    () -> new ConfigException(List.of(file + ": is empty; 'ftq config example' prints a valid one")));
        } catch (YamlEngineException e) {
            throw YamlMistake.of(file, yaml, e);
        } catch (StackOverflowError e) {
            throw YamlMistake.notYaml(file, "nested too deeply");
        }
    }

    private void top(Node root) {
        List<String> known = schema.namesAtTop();
        if (!(root instanceof MappingNode)) {
            // A list, or any text at all: looking for keys in it would only hide that.
            throw new ConfigException(List.of(
                    at(root).where() + ": the file must be a mapping with the keys " + String.join(", ", known)));
        }
        Map<String, Node> values = mapping(root, "", known);
        settings.startsAt(at(root));
        schema.names(Section.TOP).forEach(key -> scalar(values, key, key));
        for (Section section : schema.sections()) {
            Node node = values.get(section.title());
            if (section == schema.entries() || node == null || isNull(node)) {
                continue;
            }
            if (section.isFree()) {
                freeFields(node, section.title());
            } else {
                fields(node, section.title(), schema.names(section));
            }
        }
        entries(values.get(schema.entries().title()), root);
    }

    private void entries(Node list, Node root) {
        String title = schema.entries().title();
        if (list == null) {
            errors.add(at(root), "key '" + title + "' is missing");
            return;
        }
        if (!(list instanceof SequenceNode sequence) || sequence.getValue().isEmpty()) {
            errors.add(at(list), "'" + title + "' must be a list with at least one entry");
            return;
        }
        List<Node> entries = sequence.getValue();
        Set<Object> known = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            entry(entries.get(i), title + "[" + i + "]", known);
        }
    }

    /** An entry is known by its id from here on; one without is still looked at, under its place in the list. */
    private void entry(Node entry, String place, Set<Object> known) {
        Map<String, Node> values = mapping(entry, place, schema.names(schema.entries()));
        Optional<?> id = Optional.empty();
        if (values.get(schema.id().name()) instanceof ScalarNode scalar) {
            id = schema.id().type().parse().apply(scalar.getValue());
        }
        if (id.isPresent() && !known.add(id.get())) {
            errors.add(at(values.get(schema.id().name())), schema.entry() + " " + id.get() + " is listed twice");
            return;
        }
        String path = id.map(name -> schema.entries().title() + "." + name).orElse(place);
        schema.names(schema.entries()).forEach(key -> scalar(values, key, path + "." + key));
        if (entry instanceof MappingNode) {
            settings.addEntry(path, at(entry));
        }
    }

    private void fields(Node node, String path, Collection<String> known) {
        Map<String, Node> values = mapping(node, path, known);
        known.forEach(key -> scalar(values, key, path + "." + key));
    }

    /** Whatever keys there are. */
    private void freeFields(Node node, String path) {
        if (node instanceof MappingNode mapping) {
            fields(node, path, keys(mapping));
        } else {
            errors.add(at(node), path + " must be a mapping");
        }
    }

    private static List<String> keys(MappingNode mapping) {
        return mapping.getValue().stream()
                .map(NodeTuple::getKeyNode)
                .filter(ScalarNode.class::isInstance)
                .map(key -> ((ScalarNode) key).getValue())
                .distinct()
                .toList();
    }

    private Map<String, Node> mapping(Node node, String path, Collection<String> known) {
        Map<String, Node> values = new LinkedHashMap<>();
        if (!(node instanceof MappingNode mapping)) {
            errors.add(at(node), path + " must be a mapping with the keys " + String.join(", ", known));
            return values;
        }
        String prefix = path.isEmpty() ? "" : path + ".";
        for (NodeTuple tuple : mapping.getValue()) {
            Node at = tuple.getKeyNode();
            String key = at instanceof ScalarNode scalar ? scalar.getValue() : "?";
            if (!known.contains(key)) {
                errors.add(at(at), "unknown key '" + prefix + key + "'" + NearMiss.of(key, known));
            } else if (values.putIfAbsent(key, tuple.getValueNode()) != null) {
                errors.add(at(at), "key '" + prefix + key + "' is given twice");
            }
        }
        return values;
    }

    private void scalar(Map<String, Node> values, String key, String path) {
        Node node = values.get(key);
        if (node == null) {
            return;
        }
        if (node instanceof ScalarNode scalar
                && !isNull(node)
                && !scalar.getValue().isBlank()) {
            settings.put(new Setting(path, scalar.getValue(), at(node)));
        } else {
            errors.add(at(node), "'" + path + "' must be a single value");
            settings.spoil(path);
        }
    }

    private static boolean isNull(Node node) {
        return Tag.NULL.equals(node.getTag());
    }

    private Origin.File at(Node node) {
        return new Origin.File(file, YamlMistake.line(node.getStartMark()));
    }
}
