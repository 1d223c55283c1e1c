package org.ftqueue;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ftqueue.client.ChatClient;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.wire.queue.SettingEffects;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.internal.worker.RemoteWork;
import org.junit.jupiter.api.Test;

/** The client jar holds only classes that a client can reach. */
class ClientJarTest {
    /** The classes that a program starts from. */
    private static final List<Class<?>> ENTRY_POINTS = List.of(
            FtqClient.class, ChatClient.class, Worker.class, RelayAccess.class, RemoteWork.class, SettingEffects.class);

    @Test
    void everyClassIsReachedFromAnEntryPoint() {
        Map<String, Set<String>> unreached = usesByFile();
        Deque<String> reached =
                new ArrayDeque<>(ENTRY_POINTS.stream().map(Class::getName).toList());
        while (!reached.isEmpty()) {
            Set<String> used = unreached.remove(reached.pop());
            if (used != null) {
                reached.addAll(used);
            }
        }

        assertThat(unreached.keySet())
                .as("no client uses these classes; move them to the module that does")
                .allMatch(name -> name.endsWith(".package-info"));
    }

    /** Maps each top-level class of the jar to the top-level classes that it or its nested classes use. */
    private static Map<String, Set<String>> usesByFile() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("org.ftqueue");
        assertThat(classes.contain(FtqClient.class)).isTrue();
        Map<String, Set<String>> uses = new HashMap<>();
        for (JavaClass type : classes) {
            Set<String> used = uses.computeIfAbsent(topLevel(type), name -> new HashSet<>());
            type.getDirectDependenciesFromSelf().forEach(use -> used.add(topLevel(use.getTargetClass())));
        }
        return uses;
    }

    private static String topLevel(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
    }
}
