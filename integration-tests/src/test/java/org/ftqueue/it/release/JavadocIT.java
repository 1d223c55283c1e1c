package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The Javadoc of the libraries shows their API and no internal type, and opens with an example that compiles. */
@Tag("release")
@Tag("packages")
class JavadocIT {
    private static final List<String> LIBRARIES = JavaApi.LIBRARIES;

    private static final Pattern TOP_LEVEL_TYPE = Pattern.compile("(org/ftqueue/[a-z/]+/[A-Z]\\w*)\\.(?:html|class)");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre><code>(.*?)</code></pre>");

    @Test
    void thePagesAreThoseOfTheShownTypes() throws IOException {
        Set<String> api = new TreeSet<>(JavaApi.ofThisBuild()
                .keepShown(ShownCode.ofRepository(Path.of("..")))
                .types()
                .keySet());
        api.addAll(typesIn(Releases.SHOWN.resolve("java-api.jar")));
        // Nested types have no source file, and the test kit's copy of the node's types has none in a library.
        api.removeIf(type -> LIBRARIES.stream()
                .noneMatch(library -> Files.exists(in(library, "src/main/java/" + type.replace('.', '/') + ".java"))));
        Set<String> shown = new TreeSet<>();
        for (String library : LIBRARIES) {
            shown.addAll(typesIn(javadoc(library)));
        }

        assertThat(shown)
                .as("the types of sourceFileIncludes in the root POM; pages of earlier builds stay until 'mvn clean'")
                .containsExactlyInAnyOrderElementsOf(api);
    }

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    void theFirstPageHasAnExampleThatCompiles(String library, @TempDir Path directory) throws IOException {
        Matcher example = EXAMPLE.matcher(firstPage(library));
        assertThat(example.find()).isTrue();
        String source = example.group(1)
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&#64;", "@");
        Path file = Files.writeString(directory.resolve("Example.java"), source);

        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String classes = System.getProperty("java.class.path") + File.pathSeparator + in(library, "target/classes");
        int code = ToolProvider.getSystemJavaCompiler()
                .run(null, null, messages, "-proc:none", "-cp", classes, file.toString());

        assertThat(code).as(messages.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(directory.resolve("Example.class")).exists();
    }

    private static Path in(String library, String path) {
        return Path.of("..", "ratis-node", library, path);
    }

    private static String firstPage(String library) throws IOException {
        try (JarFile jar = new JarFile(javadoc(library).toFile());
                InputStream page = jar.getInputStream(jar.getEntry("index.html"))) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Path javadoc(String library) throws IOException {
        String ending =
                Distribution.ofSystemProperty().home().getFileName().toString().replace("ftqueue", "") + "-javadoc.jar";
        try (Stream<Path> files = Files.list(in(library, "target"))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findAny()
                    .orElseThrow(() -> new AssertionError(library + " has no Javadoc; build with -Ppackages"));
        }
    }

    /** Returns the top-level types of which a jar has classes or pages. */
    private static List<String> typesIn(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .map(TOP_LEVEL_TYPE::matcher)
                    .filter(Matcher::matches)
                    .map(type -> type.group(1).replace('/', '.'))
                    .toList();
        }
    }
}
