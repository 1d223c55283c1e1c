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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages that a new user reads stay short, and their excerpts are from code that tests run. */
class TaskPagesTest {
    private static final Path REPOSITORY = Path.of("..");
    private static final Path MANUAL = REPOSITORY.resolve("ratis-node/docs");
    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(.*?)```");

    private static List<Path> taskPages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(MANUAL.resolve("start.md")));
        for (String folder : List.of("jobs", "clients")) {
            try (Stream<Path> files = Files.list(MANUAL.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        return pages;
    }

    @Test
    void theReadmeIsShort() throws IOException {
        assertThat(Files.size(REPOSITORY.resolve("README.md"))).isLessThanOrEqualTo(7_000);
    }

    @Test
    void aTaskPageHasAtMostFiveCaveats() throws IOException {
        long all = 0;
        for (Path page : taskPages()) {
            long caveats = Stream.of(Files.readString(page).split("\n## "))
                    .filter(section -> section.startsWith("Caveats\n"))
                    .flatMap(String::lines)
                    .filter(line -> line.startsWith("- "))
                    .count();
            assertThat(caveats).as("caveats of %s", page).isLessThanOrEqualTo(5);
            all += caveats;
        }
        assertThat(all).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "jobs/long-jobs.md, 0, ratis-node/spring/src/test/java/com/example/imports/Imports.java",
        "clients/spring.md, 0, conf/spring/src/main/java/com/example/shop/Shop.java",
        "clients/testing.md, 0, ratis-node/testing/src/test/java/org/ftqueue/testing/MailTest.java",
        "clients/testing.md, 1, conf/spring/src/test/java/com/example/shop/ShopTest.java"
    })
    void anExcerptHasOnlyLinesOfItsSource(String page, int block, String source) throws IOException {
        String excerpt = JAVA.matcher(Files.readString(MANUAL.resolve(page)))
                .results()
                .toList()
                .get(block)
                .group(1);

        assertThat(code(Files.readString(REPOSITORY.resolve(source)))).containsSubsequence(code(excerpt));
    }

    /** Returns the lines without comments and indentation. */
    private static List<String> code(String java) {
        return java.replaceAll("//.*", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
