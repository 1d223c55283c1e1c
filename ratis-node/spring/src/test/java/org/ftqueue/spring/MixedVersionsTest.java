package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.internal.LibraryVersions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each library notices an older client by itself, before it looks at its arguments. */
class MixedVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "outbox.Outbox, createTables, 1",
        "outbox.Outbox, push, 4",
        "outbox.Outbox, openBatch, 2",
        "outbox.Outbox, closeBatch, 2",
        "outbox.Once, in, 1",
        "outbox.Once, addDatabase, 2",
        "outbox.OutboxRelay, org.ftqueue.outbox.OutboxRelay, 2",
        "testing.InMemoryFtq, org.ftqueue.testing.InMemoryFtq, 0",
        "spring.FtqAutoConfiguration, ftqLazyWorkers, 1"
    })
    void theFirstUseNamesBothVersions(String type, String name, int arguments, @TempDir Path older) throws Exception {
        try (URLClassLoader loader = withOlderClient(older)) {
            Class<?> library = loader.loadClass("org.ftqueue." + type);
            Executable entry = Stream.<Executable>concat(
                            Arrays.stream(library.getDeclaredConstructors()),
                            Arrays.stream(library.getDeclaredMethods()))
                    .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments)
                    .findFirst()
                    .orElseThrow();
            entry.setAccessible(true);

            assertThatThrownBy(() -> callWithNulls(entry))
                    .cause()
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("ftqueue-client has version 0.9.0, but ftqueue-outbox has version "
                            + LibraryVersions.ofClient().orElseThrow());
        }
    }

    private static void callWithNulls(Executable entry) throws ReflectiveOperationException {
        Object[] nulls = new Object[entry.getParameterCount()];
        if (entry instanceof Method method) {
            method.invoke(null, nulls);
        } else {
            ((Constructor<?>) entry).newInstance(nulls);
        }
    }

    /** Returns this class path, in which the client has the version 0.9.0 and lacks the check. */
    private static URLClassLoader withOlderClient(Path older) throws Exception {
        Path directory = Files.createDirectories(older.resolve("META-INF/maven/org.ftqueue/ftqueue-client"));
        Files.writeString(directory.resolve("pom.properties"), "version=0.9.0");
        List<URL> path = new ArrayList<>(List.of(older.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.equals(LibraryVersions.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        };
    }
}
