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
    /** Public only for the shell. The Javadoc leaves it out, and no release promises it or its nested types. */
    private static final String INTERNAL = "org.ftqueue.outbox.UnsentCalls";

    @ParameterizedTest
    @ValueSource(strings = {"spring", "outbox", "testing"})
    void everyReleasedSignatureIsKept(String module) throws IOException {
        assertKept(module, module);
    }

    /** Also the types that no page names: the client ships most, and the test kit the others. */
    @Test
    void everyShippedTypeOfThePackageApiIsKept() throws IOException {
        assertKept("api", "client", "testing");
    }

    private static void assertKept(String packageName, String... modules) throws IOException {
        SortedMap<String, ClassFile> types = new TreeMap<>();
        URL[] directories = new URL[modules.length];
        for (int i = 0; i < modules.length; i++) {
            types.putAll(publicTypes(modules[i], packageName));
            directories[i] = classes(modules[i]).toUri().toURL();
        }
        String jar = packageName + "-api.jar";
        Path now = Releases.ofThisBuild(jar);
        try (URLClassLoader files = new URLClassLoader(directories, null)) {
            ClientApi api = new ClientApi(files);
            api.types().addAll(types.keySet());
            api.write(now);
        }

        assertThat(Releases.files(jar))
                .isNotEmpty()
                .allSatisfy(release -> assertThat(ApiComparison.broken(
                                release, now, name -> types.containsKey(name) && mayGetMethods(types.get(name))))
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
        publicTypes("spring", "spring").forEach((name, type) -> {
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

    private static boolean mayGetMethods(ClassFile type) {
        return isAnnotation(type) || type.getAttribute("PermittedSubclasses") != null;
    }

    private static boolean isAnnotation(ClassFile type) {
        return (type.getAccessFlags() & AccessFlag.ANNOTATION) != 0;
    }

    private static Path classes(String module) {
        return Path.of("..", "ratis-node", module, "target", "classes");
    }

    /** Returns the types that programs can name, in one package below {@code org.ftqueue}. */
    private static SortedMap<String, ClassFile> publicTypes(String module, String packageName) throws IOException {
        SortedMap<String, ClassFile> types = new TreeMap<>();
        try (Stream<Path> files = Files.list(classes(module).resolve("org/ftqueue/" + packageName))) {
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
        types.remove(INTERNAL);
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
