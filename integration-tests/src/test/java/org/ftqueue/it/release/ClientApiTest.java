package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was written against the Java client of a release runs with this one, and compiles. */
class ClientApiTest {
    private static final String JAR = "client-api.jar";
    private static final Path MANUAL = Path.of("..", "ratis-node", "docs");
    private static final ClassLoader CLASSES = ClientApiTest.class.getClassLoader();

    @Test
    void nothingThatAReleaseHadIsMissing() throws IOException {
        ClientApi api = new ClientApi(CLASSES);
        api.addNamedIn(pages());
        List<Path> releases = Releases.files(JAR);
        for (Path release : releases) {
            try (JarFile jar = new JarFile(release.toFile())) {
                jar.stream().forEach(entry -> api.add(typeOf(entry.getName())));
            }
        }
        Path now = Releases.ofThisBuild(JAR);
        api.write(now);

        assertThat(releases).isNotEmpty();
        assertThat(releases)
                .allSatisfy(release -> assertThat(broken(release, now, CLASSES))
                        .as(
                                "People's programs were written against %s. Keep each member as it was, beside what is new; an"
                                        + " interface that they implement gets new methods as defaults",
                                release)
                        .isEmpty());
    }

    @Test
    void itSeesWhatBreaksPrograms(@TempDir Path directory) throws Exception {
        String before = """
                package org.ftqueue.api;
                public interface Shape {
                    void implemented();
                    sealed interface Closed { record Only(int size) implements Closed {} }
                    class Type {
                        public void removed() {}
                        public int returning() { return 1; }
                        public java.util.List<String> listing(java.util.Set<String> all) { return null; }
                        public void kept(String text) {}
                        void internal() {}
                    }
                }
                """;
        String after = before.replace("void implemented();", "void implemented(); void added(); default void more() {}")
                .replace("interface Closed {", "interface Closed { int size();")
                .replace("public void removed() {}", "public void added() {}")
                .replace("int returning", "long returning")
                .replace("List<String>", "List<Integer>")
                .replace("Set<String>", "Set<Integer>")
                .replace("void internal() {}", "");
        try (URLClassLoader old = compiled(before, directory.resolve("before"));
                URLClassLoader now = compiled(after, directory.resolve("after"))) {
            assertThat(broken(
                            written(old, directory.resolve("before.jar")),
                            written(now, directory.resolve("after.jar")),
                            now))
                    .containsExactlyInAnyOrder(
                            "org.ftqueue.api.Shape.added(): method added to interface",
                            "org.ftqueue.api.Shape$Type.listing(java.util.Set): method parameter generics changed",
                            "org.ftqueue.api.Shape$Type.listing(java.util.Set): method return type generics changed",
                            "org.ftqueue.api.Shape$Type.removed(): method removed",
                            "org.ftqueue.api.Shape$Type.returning(): method return type changed");
        }
    }

    private static String pages() throws IOException {
        return Files.readString(MANUAL.resolve("clients/java.md"))
                + Files.readString(MANUAL.resolve("reference/java.md"));
    }

    private static List<String> broken(Path before, Path now, ClassLoader classes) {
        return ApiComparison.broken(before, now, name -> {
            try {
                return Class.forName(name, false, classes).isSealed();
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static String typeOf(String entry) {
        return entry.replace(".class", "").replace('/', '.');
    }

    private static Path written(ClassLoader classes, Path jar) throws IOException {
        ClientApi api = new ClientApi(classes);
        api.addNamedIn("what a `Shape` is");
        api.write(jar);
        return jar;
    }

    private static URLClassLoader compiled(String source, Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("Shape.java");
        Files.writeString(file, source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-d", directory.toString(), file.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, null);
    }

    @Test
    void thePageImportsEveryTypeOfItsExamples() throws IOException {
        String page = pages();
        List<String> types = Pattern.compile("(?s)```java(.*?)```")
                .matcher(page)
                .results()
                .flatMap(block ->
                        Pattern.compile("\\b[A-Z]\\w+").matcher(block.group(1)).results())
                .map(MatchResult::group)
                .toList();
        for (String used : List.of("org.ftqueue.api", "org.ftqueue.client", "org.ftqueue.tls")) {
            if (types.stream()
                    .anyMatch(type -> CLASSES.getResource(used.replace('.', '/') + "/" + type + ".class") != null)) {
                assertThat(page).contains("import " + used + ".*;");
            }
        }
        assertThat(types).contains("QueueRef");
    }
}
