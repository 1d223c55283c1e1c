package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A benchmark is kept only while a page shows its figures. The exception is {@code release}, which finds regressions. */
class BenchmarksTest {
    private static final Pattern BENCHMARK = Pattern.compile("^ +([a-z]+)\\) program=", Pattern.MULTILINE);
    private static final Pattern FIGURE = Pattern.compile("^\\|.*[0-9].*\\|$", Pattern.MULTILINE);

    @Test
    void eachBenchmarkIsNamedInASectionWithATableOfFigures() throws IOException {
        List<String> sections = sectionsWithFigures();

        assertThat(BENCHMARK
                        .matcher(Files.readString(Path.of("bench")))
                        .results()
                        .map(name -> name.group(1)))
                .contains("release")
                .filteredOn(name -> !name.equals("release"))
                .isNotEmpty()
                .allMatch(
                        name -> sections.stream()
                                .anyMatch(Pattern.compile("bench " + name + "[ `]")
                                        .asPredicate()),
                        "has a figure in BENCHMARKS.md or in the manual");
    }

    private static List<String> sectionsWithFigures() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(Path.of("BENCHMARKS.md")));
        try (Stream<Path> manual = Files.walk(Path.of("../ratis-node/docs"))) {
            manual.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        List<String> sections = new ArrayList<>();
        for (Path page : pages) {
            Stream.of(Files.readString(page).split("\n## "))
                    .filter(FIGURE.asPredicate())
                    .forEach(sections::add);
        }
        return sections;
    }
}
