package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Sources;
import org.junit.jupiter.api.Test;

/** Each promise on the page of guarantees names tests that run in CI or before a release. */
class GuaranteesPageTest {
    private static final Path REPOSITORY = Path.of("..");
    private static final Path PAGE = REPOSITORY.resolve("ratis-node/docs/guarantees.md");
    private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

    @Test
    void eachPromiseNamesTestsThatRunWithoutAHunt() throws IOException {
        Map<String, Path> files = testFiles();

        assertThat(Stream.of(Files.readString(PAGE).split("\n## ")).skip(1))
                .isNotEmpty()
                .allSatisfy(promise -> assertThat(
                                TEST.matcher(promise).results().map(name -> name.group(1) + ".java"))
                        .isNotEmpty()
                        .allMatch(files::containsKey, "is a test class")
                        .allSatisfy(name -> assertThat(Files.readAllLines(files.get(name)))
                                .as(name)
                                .doesNotContain("@Tag(\"hunt\")")));
    }

    private static Map<String, Path> testFiles() throws IOException {
        Map<String, Path> files = new HashMap<>();
        for (Path module : Sources.modules()) {
            try (Stream<Path> tree = Files.walk(module.resolve("src/test/java"))) {
                tree.forEach(file -> files.put(file.getFileName().toString(), file));
            }
        }
        return files;
    }
}
