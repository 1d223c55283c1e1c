package org.ftqueue.config;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.config.ConfigKey.Section;

/**
 * What one kind of file can say.
 *
 * @param keys    all of them, in the order of the file
 * @param entries the section that is a list
 * @param id      tells its entries apart
 * @param entry   what one of them is called in messages
 */
public record ConfigSchema(List<ConfigKey<?>> keys, Section entries, ConfigKey<?> id, String entry) {

    public ConfigSchema {
        keys = List.copyOf(keys);
    }

    public List<ConfigKey<?>> of(Section section) {
        return keys.stream().filter(key -> key.section() == section).toList();
    }

    List<String> names(Section section) {
        return of(section).stream().map(ConfigKey::name).toList();
    }

    /** Sections below the top, in the order of the file. */
    public List<Section> sections() {
        return keys.stream()
                .map(ConfigKey::section)
                .filter(section -> section != Section.TOP)
                .distinct()
                .toList();
    }

    /** What can stand at the top of the file: its own keys, and the sections. */
    List<String> namesAtTop() {
        return Stream.concat(names(Section.TOP).stream(), sections().stream().map(Section::title))
                .toList();
    }

    /** Whether the file is of this kind: it has the first key, or the list. */
    public boolean isOf(String file, String yaml) {
        List<String> keysAtTop = FileSettings.topKeys(file, yaml);
        return keysAtTop.contains(keys.get(0).name()) || keysAtTop.contains(entries.title());
    }
}
