package org.ftqueue.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.internal.tls.Secrets;

/** What was said, flat, and what became of it. Values said later replace those said earlier. */
public final class Settings {
    private final ConfigErrors errors = new ConfigErrors();
    private final Map<String, Setting> given = new HashMap<>();
    private final Map<String, String> secrets = new HashMap<>();
    private final Set<String> spoiled = new HashSet<>();
    private final Map<String, Origin> entries = new LinkedHashMap<>();
    private final List<Setting> effective = new ArrayList<>();
    private Origin start = new Origin.Otherwise();

    private Settings() {}

    /**
     * What a file says, and what is said instead of it.
     *
     * @throws ConfigException if it is no YAML at all
     */
    public static Settings parse(ConfigSchema schema, String file, String yaml, Overrides overrides) {
        Settings settings = new Settings();
        FileSettings.add(schema, file, yaml, settings);
        overrides.apply(schema, settings);
        return settings;
    }

    public ConfigErrors errors() {
        return errors;
    }

    /** What was given for this path, if anything, is a mistake. */
    public void reject(String path, String problem) {
        given(path).ifPresent(setting -> errors.add(setting, problem));
    }

    /** A secret in the value is replaced, so that neither messages nor the list of settings can have it. */
    void put(Setting setting) {
        String shown = Secrets.hide(setting.value());
        given.put(setting.path(), new Setting(setting.path(), shown, setting.origin()));
        secrets.compute(setting.path(), (path, before) -> shown.equals(setting.value()) ? null : setting.value());
    }

    /** The value as it was given, if it is a secret. */
    Optional<String> secret(String path) {
        return Optional.ofNullable(secrets.get(path));
    }

    /** Something stands there that is wrong in a way that was told already. */
    void spoil(String path) {
        spoiled.add(path);
    }

    /** @param path of a node or member: {@code nodes.n1}, or {@code nodes[0]} if it has no id that could be understood */
    void addEntry(String path, Origin at) {
        entries.put(path, at);
    }

    void startsAt(Origin at) {
        start = at;
    }

    /** Their paths, in the order of the file. */
    public List<String> entries() {
        return List.copyOf(entries.keySet());
    }

    /** Where a node or member begins. */
    Origin entry(int index) {
        return entries.get(entries().get(index));
    }

    public Optional<Setting> given(String path) {
        return Optional.ofNullable(given.get(path));
    }

    /** What was given in a section whose keys are not declared, in the order of their names. */
    public List<Setting> of(ConfigKey.Section section) {
        return given.values().stream()
                .filter(setting -> setting.path().startsWith(section.title() + "."))
                .sorted(Comparator.comparing(Setting::path))
                .toList();
    }

    /** The values in force, in the order in which they were read. */
    public List<Setting> effective() {
        return List.copyOf(effective);
    }

    /** A key that exists once and has a value of its own when it is not given. */
    public <T> T read(ConfigKey<T> key) {
        return read(key, "").orElseThrow();
    }

    /** @param node path of the node or member, for their keys */
    <T> T read(ConfigKey<T> key, String node, T otherwise) {
        return read(key, node).orElseGet(() -> {
            effective.add(new Setting(key.path(node), otherwise.toString(), new Origin.Otherwise()));
            return otherwise;
        });
    }

    /** Empty if it is not given and has no value of its own; a wrong one counts as not given. */
    public <T> Optional<T> read(ConfigKey<T> key, String node) {
        String path = key.path(node);
        Setting setting = given.get(path);
        if (setting != null) {
            Optional<T> value = read(key, setting);
            if (value.isPresent()) {
                return value;
            }
        } else if (key.required() && !spoiled.contains(path)) {
            errors.add(entries.getOrDefault(node, start), "key '" + path + "' is missing");
        }
        key.value().ifPresent(value -> effective.add(new Setting(path, value.toString(), new Origin.Otherwise())));
        return key.value();
    }

    /** One that was given; empty if it is wrong. */
    public <T> Optional<T> read(ConfigKey<T> key, Setting setting) {
        Optional<T> value = key.type().parse().apply(setting.value());
        if (value.isPresent()) {
            effective.add(new Setting(setting.path(), value.get().toString(), setting.origin()));
        } else {
            errors.add(
                    setting,
                    "must be " + key.type().says() + ", not '" + setting.value() + "'"
                            + key.type().unitHint(setting.value()));
        }
        return value;
    }
}
