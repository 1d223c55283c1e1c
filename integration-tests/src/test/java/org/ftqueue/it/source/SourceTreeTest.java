package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tree itself stays readable, in every module: what a reviewer would say every time is said here once. */
class SourceTreeTest {
    private static final List<Path> MODULES = Sources.modules();

    /** A longer type may have more than one job. */
    private static final int LONGEST_FILE = 600;

    /** Spelled in two halves, so that this file does not find itself. */
    private static final Pattern UNFINISHED = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");

    /** A home directory that exists on one machine only. */
    private static final Pattern MACHINE_PATH = Pattern.compile("(?<![\\w.$}])/(home|Users|mnt)/\\w");

    private static final Pattern TEST_METHOD =
            Pattern.compile("^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\\b");

    private static final Pattern NO_SEED =
            Pattern.compile("new (Splittable)?Random\\(\\)|(?i:seed\\w* =|Random\\().*System\\.(nanoTime|currentTime)");

    private static final List<Path> MAIN = new ArrayList<>();
    private static final List<Path> TESTS = new ArrayList<>();
    private static final List<Path> TEXTS = new ArrayList<>();

    @BeforeAll
    static void list() throws IOException {
        for (Path module : MODULES) {
            addFiles(MAIN, module.resolve("src/main/java"));
            addFiles(TESTS, module.resolve("src/test/java"));
        }
        addFiles(TEXTS, Path.of("../ratis-node/docs"));
        TEXTS.addAll(MAIN);
        TEXTS.addAll(TESTS);
    }

    private static void addFiles(List<Path> files, Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            tree.filter(file -> file.toString().matches(".*\\.(java|md)"))
                    .sorted()
                    .forEach(files::add);
        }
    }

    /** {@code FILE:LINE} of every line that is as it should not be. */
    private static List<String> linesThat(Predicate<String> isWrong) {
        List<String> wrong = new ArrayList<>();
        for (Path file : TEXTS) {
            List<String> lines = read(file);
            for (int i = 0; i < lines.size(); i++) {
                if (isWrong.test(lines.get(i))) {
                    wrong.add(file + ":" + (i + 1) + ": " + lines.get(i).strip());
                }
            }
        }
        return wrong;
    }

    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new AssertionError(file + " is not text", e);
        }
    }

    /** No failure: a hard limit splits files in the wrong places. */
    @AfterAll
    static void warnOfLongFiles() {
        warnings(Stream.concat(MAIN.stream(), TESTS.stream())).forEach(System.out::println);
    }

    private static Stream<String> warnings(Stream<Path> files) {
        return files.filter(file -> read(file).size() > LONGEST_FILE)
                .map(file ->
                        "[WARNING] " + file + " has over " + LONGEST_FILE + " lines; split it if it has two subjects");
    }

    @Test
    void onlyALongFileGetsAWarning(@TempDir Path directory) throws IOException {
        Path fits = Files.writeString(directory.resolve("Fits.java"), "\n".repeat(LONGEST_FILE));
        Path longer = Files.writeString(directory.resolve("Longer.java"), "\n".repeat(LONGEST_FILE + 1));
        assertThat(warnings(Stream.of(fits, longer))).singleElement().asString().contains("Longer.java has over");
    }

    @Test
    void everyPackageSaysWhatItIsFor() {
        assertThat(MAIN.stream().map(Path::getParent).distinct()).isNotEmpty().allSatisfy(directory -> {
            Path described = directory.resolve("package-info.java");
            assertThat(described).exists();
            assertThat(read(described)).first().asString().startsWith("/**");
        });
    }

    @Test
    void noPackageIsInTwoModules() {
        assertThat(MAIN.stream()
                        .map(Path::getParent)
                        .distinct()
                        .map(directory -> directory.toString().replaceFirst(".*/src/main/java/", "")))
                .doesNotHaveDuplicates();
    }

    @Test
    void mavenFindsEachTestClass() {
        assertThat(TESTS)
                .filteredOn(file -> read(file).stream().anyMatch(TEST_METHOD.asPredicate()))
                .filteredOn(file -> read(file).stream().noneMatch(line -> line.matches("(public )?abstract class .*")))
                .map(Path::toString)
                .hasSizeGreaterThan(100)
                .allMatch(file -> file.matches(".*Test\\.java|.*/integration-tests/.*IT\\.java"));
    }

    @Test
    void eachRandomTestHasAFixedSeed() {
        assertThat(TESTS).noneMatch(file -> read(file).stream().anyMatch(NO_SEED.asPredicate()));
        assertThat("new Ran" + "dom()").matches(NO_SEED.asPredicate());
    }

    @Test
    void nothingIsLeftForLater() {
        assertThat(linesThat(line -> UNFINISHED.matcher(line).find())).isEmpty();
    }

    @Test
    void noPathOfOneMachineIsIn() {
        assertThat(linesThat(line -> MACHINE_PATH.matcher(line).find())).isEmpty();
        assertThat("see /ho" + "me/me")
                .matches(text -> MACHINE_PATH.matcher(text).find());
    }
}
