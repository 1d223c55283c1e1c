package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AnnotationDefaultAttribute;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs that use the Spring starter, the outbox or the test kit of a release compile and run with this build. The classes are read as
 * files, because the dependencies of the starter are not on this class path.
 */
class LibrariesTest {
    @ParameterizedTest
    @ValueSource(strings = {"spring", "outbox", "testing"})
    void everyReleasedSignatureIsKept(String module) throws IOException {
        SortedMap<String, ClassFile> types = publicTypes(module);
        String jar = module + "-api.jar";
        Path now = Releases.ofThisBuild(jar);
        try (URLClassLoader files =
                new URLClassLoader(new URL[] {classes(module).toUri().toURL()}, null)) {
            ClientApi api = new ClientApi(files);
            api.types().addAll(types.keySet());
            api.write(now);
        }

        assertThat(Releases.files(jar))
                .isNotEmpty()
                .allSatisfy(release -> assertThat(ApiComparison.broken(
                                release, now, name -> types.containsKey(name) && isAnnotation(types.get(name))))
                        .as("Programs were written against %s. Keep each member, and add new ones beside it", release)
                        .isEmpty());
    }

    /** Properties keep their types, and an annotation gets new elements only with defaults. */
    @Test
    void springPropertiesAndAnnotationsAreKept() throws IOException {
        SortedMap<String, String> now = new TreeMap<>();
        Path metadata = classes("spring").resolve("META-INF/spring-configuration-metadata.json");
        for (Object each : (List<?>) Json.object(Files.readString(metadata)).get("properties")) {
            Map<?, ?> property = (Map<?, ?>) each;
            now.put((String) property.get("name"), (String) property.get("type"));
        }
        publicTypes("spring").forEach((name, type) -> {
            if (isAnnotation(type)) {
                now.put("@" + name, "requires " + requiredElements(type));
            }
        });
        Releases.check("spring.txt", now, Releases.Keeping.EXACTLY);
    }

    private static List<String> requiredElements(ClassFile annotation) {
        return annotation.getMethods().stream()
                .filter(element -> element.getAttribute(AnnotationDefaultAttribute.tag) == null)
                .map(MethodInfo::getName)
                .sorted()
                .toList();
    }

    private static boolean isAnnotation(ClassFile type) {
        return (type.getAccessFlags() & AccessFlag.ANNOTATION) != 0;
    }

    private static Path classes(String module) {
        return Path.of("..", "ratis-node", module, "target", "classes");
    }

    /** Returns the types that programs can name, in the package that is named as the module. */
    private static SortedMap<String, ClassFile> publicTypes(String module) throws IOException {
        SortedMap<String, ClassFile> types = new TreeMap<>();
        try (Stream<Path> files = Files.list(classes(module).resolve("org/ftqueue/" + module))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(one -> one.toString().endsWith(".class"))
                    .toList()) {
                try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
                    ClassFile type = new ClassFile(in);
                    if (AccessFlag.isPublic(type.getAccessFlags())) {
                        types.put(type.getName(), type);
                    }
                }
            }
        }
        // An outer class comes before its nested ones.
        for (String name : List.copyOf(types.keySet())) {
            int nested = name.lastIndexOf('$');
            if (nested >= 0 && !types.containsKey(name.substring(0, nested))) {
                types.remove(name);
            }
        }
        return types;
    }
}
