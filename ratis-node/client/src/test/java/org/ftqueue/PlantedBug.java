package org.ftqueue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;

/**
 * A change of one source file of any module, which is compiled and run in the test's own process.
 *
 * @param file relative to {@code org/ftqueue}
 * @param right text that the file has exactly once
 */
public record PlantedBug(String file, String right, String wrong) {
    /** The message of the exception that {@link #throwing} plants. */
    public static final String MESSAGE = "a planted bug";

    /** Returns a bug that throws after this text, if a Java expression is true there. */
    public static PlantedBug throwing(String file, String after, String condition) {
        return new PlantedBug(
                file,
                after,
                after + " if (" + condition + ") { throw new IllegalStateException(\"" + MESSAGE + "\"); }");
    }

    /** Returns a new directory below this one with the changed classes. */
    public Path compile(Path directory) throws IOException {
        return compile(List.of(this), directory);
    }

    /** Returns a new directory below this one with the classes that these bugs change. */
    public static Path compile(List<PlantedBug> bugs, Path directory) throws IOException {
        Map<Path, String> sources = new TreeMap<>();
        for (PlantedBug bug : bugs) {
            Path original = Sources.find("src/main/java/org/ftqueue/" + bug.file);
            String source = sources.getOrDefault(original, Files.readString(original));
            assertThat(source).containsOnlyOnce(bug.right);
            sources.put(original, source.replace(bug.right, bug.wrong));
        }
        Path classes = Files.createDirectory(directory.resolve("classes"));
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        for (Map.Entry<Path, String> source : sources.entrySet()) {
            arguments.add(Files.writeString(directory.resolve(source.getKey().getFileName()), source.getValue())
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return classes;
    }

    /** Calls a static method without parameters in a copy of the project that has the bug, and returns its result. */
    public Object call(Class<?> type, String name, Path directory) throws IOException, ReflectiveOperationException {
        Method method =
                new Replacing(compile(directory)).loadClass(type.getName()).getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(null);
    }

    /** Loads all classes of the project again, from a directory if they are there. */
    public static final class Replacing extends ClassLoader {
        private final Path classes;

        public Replacing(Path classes) {
            super(PlantedBug.class.getClassLoader());
            this.classes = classes;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.ftqueue.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            Path replacement = classes.resolve(file);
            try (InputStream in =
                    Files.exists(replacement) ? Files.newInputStream(replacement) : getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
