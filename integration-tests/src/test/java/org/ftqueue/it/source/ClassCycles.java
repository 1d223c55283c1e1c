package org.ftqueue.it.source;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the sets of classes of which each depends on all the others. A nested class counts as part of its top-level class. */
final class ClassCycles {
    private ClassCycles() {}

    /** Returns the names in the largest cycle among the classes in this package and below it; one name if there is no cycle. */
    static List<String> largest(Iterable<JavaClass> code, String packageName) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : code) {
            if (type.getName().startsWith(packageName + ".")) {
                Set<String> targets = uses.computeIfAbsent(topLevel(type), name -> new TreeSet<>());
                type.getDirectDependenciesFromSelf().forEach(use -> targets.add(topLevel(use.getTargetClass())));
            }
        }
        Map<String, Set<String>> reaches = new TreeMap<>();
        uses.keySet().forEach(name -> reaches.put(name, reachedFrom(name, uses)));
        return reaches.entrySet().stream()
                .map(from -> from.getValue().stream()
                        .filter(to -> reaches.getOrDefault(to, Set.of()).contains(from.getKey()))
                        .toList())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow(() -> new AssertionError("no class in " + packageName));
    }

    private static Set<String> reachedFrom(String start, Map<String, Set<String>> uses) {
        Set<String> reached = new TreeSet<>(Set.of(start));
        List<String> open = new ArrayList<>(reached);
        while (!open.isEmpty()) {
            for (String target : uses.getOrDefault(open.remove(open.size() - 1), Set.of())) {
                if (reached.add(target)) {
                    open.add(target);
                }
            }
        }
        return reached;
    }

    private static String topLevel(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("[$].*", "");
    }
}
