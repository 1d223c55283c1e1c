package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Sources;
import org.junit.jupiter.api.Test;

/** Each promise on the page of guarantees names tests that exist. */
class GuaranteesPageTest {
    private static final Path REPOSITORY = Path.of("..");
    private static final Path PAGE = REPOSITORY.resolve("ratis-node/docs/guarantees.md");
    private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

    @Test
    void eachPromiseNamesTestsThatExist() throws IOException {
        List<String> files = testFiles();

        assertThat(Stream.of(Files.readString(PAGE).split("\n## ")).skip(1))
                .isNotEmpty()
                .allSatisfy(
                        promise -> assertThat(TEST.matcher(promise).results().map(name -> name.group(1)))
                                .isNotEmpty()
                                .allMatch(name -> files.contains(name + ".java"), "is a test class"));
    }

    private static List<String> testFiles() throws IOException {
        List<String> names = new ArrayList<>();
        for (Path module : Sources.modules()) {
            try (Stream<Path> tree = Files.walk(module.resolve("src/test/java"))) {
                tree.forEach(file -> names.add(file.getFileName().toString()));
            }
        }
        return names;
    }
}
