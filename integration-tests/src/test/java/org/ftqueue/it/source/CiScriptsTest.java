package org.ftqueue.it.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the scripts in {@code .ci} choose and remember, in a small repository whose Maven only reports results. */
@Slow
class CiScriptsTest {
    private static final Path REPOSITORY = Path.of("..").toAbsolutePath();
    private static final String RAFT = "ratis-node/server/src/main/java/org/ftqueue/ordering/raft/Log.java";
    private static final String TESTS = "integration-tests/src/test/java/org/ftqueue/it/";

    /** The classes in the file "failing" fail. */
    private static final String MAVEN = """
            [[ $* = *includesFile* ]] || exit 0
            for class in $(grep -v ^No target/release/chosen | sed 's/.java$//' | tr / .); do
              if grep -qs "${class##*.}" target/failing; then echo -n '[ERROR] '; fi
              echo "Tests run: 1, Failures: 0 -- in $class"
            done
            """;

    @TempDir
    private Path clone;

    @BeforeEach
    void aRepository() throws Exception {
        write(RAFT, "");
        write(TESTS + "DisksIT.java", "@Tag(\"full\")");
        write(TESTS + "VotesIT.java", "Votes");
        write(TESTS + "Votes.java", "Ballots Tier." + "sized");
        write(TESTS + "Ballots.java", "");
        write(TESTS + "ShortIT.java", "");
        write(TESTS + "ClocksIT.java", "@Tag(\"full\") \"ticks.md\"");
        write(TESTS + "ChatIT.java", "@Tag(\"full\") -m unittest");
        write("pom.xml", "  <version>1.0</version>");
        write(".gitignore", "target/");
        write("target/bin/mvn", "#!/bin/bash\n" + MAVEN);
        write("target/bin/id", "echo 0");
        write("target/bin/dpkg-query", "echo installed");
        write("target/bin/micromamba", "mkdir -p \"$5\"");
        run(0, "cp -R '" + REPOSITORY + "/.ci' . && chmod +x target/bin/* && : >.ci/passed");
        write(".ci/slices", "kept test VotesIT -Dftq.firstSeed=7");
        run(0, "git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm first");
    }

    @ParameterizedTest
    @CsvSource({
        RAFT + ", cluster source",
        TESTS + "ClocksIT.java, labs source",
        "ratis-node/spring/src/main/java/New.java, databases packages source",
        "ratis-node/docs/ticks.md, labs source",
        "ratis-node/docs/other.md, source",
        "unclaimed.txt, cluster databases labs packages queues shell source workers"
    })
    void aChangeChoosesTheSuitesThatItConcerns(String path, String suites) throws Exception {
        write(path, "changed");

        assertThat(run(0, ".ci/run --since HEAD --list")).isEqualTo("suites: " + suites + "\n");
    }

    @Test
    void aReleaseRepeatsOnlyWhatHasFailedOrChanged() throws Exception {
        write("target/failing", "DisksIT");
        assertThat(run(1, ".ci/release")).contains("in org.ftqueue.it.VotesIT").doesNotContain("ShortIT");
        assertThat(run(1, ".ci/release --missing")).isEqualTo(".ci/release cluster  # classes: 1\n.ci/hunt 30\n");

        write("target/failing", "");
        write(TESTS + "DisksIT.java", "@Tag(\"full\") repaired");
        assertThat(run(0, ".ci/release")).contains("DisksIT").doesNotContain("VotesIT", "ClocksIT");
        assertThat(run(0, "echo hunt 1.0 >>.ci/passed && .ci/release --missing"))
                .isEqualTo("nothing is missing\n");

        write(TESTS + "Ballots.java", "changed");
        assertThat(run(1, ".ci/release --missing")).isEqualTo(".ci/release cluster  # classes: 1\n.ci/release kept\n");

        write("ratis-node/docs/ticks.md", "changed");
        assertThat(run(1, ".ci/release --missing")).contains("labs  # classes: 1");
        assertThat(run(0, ".ci/release labs")).contains("ClocksIT").doesNotContain("ChatIT");
        write("tests/test_rooms.py", "changed");
        assertThat(run(0, ".ci/release labs")).contains("ChatIT").doesNotContain("ClocksIT");

        write(RAFT, "changed");
        run(0, ".ci/release -Dftq.size=small");
        assertThat(run(1, ".ci/release --missing")).isEqualTo(".ci/release cluster  # classes: 2\n.ci/release kept\n");
    }

    @Test
    void aFaultRunIsRepeatedForTheProductAndNotForTheSourcesOfTests() throws Exception {
        write(".ci/slices", "kills faults --kinds kill-all");
        write("integration-tests/faults", "#!/bin/bash");
        run(0, "chmod +x integration-tests/faults && .ci/release kills");

        write(TESTS + "Votes.java", "changed");
        assertThat(run(1, ".ci/release --missing")).doesNotContain("kills");
        write(RAFT, "changed");
        assertThat(run(1, ".ci/release --missing")).contains(".ci/release kills");
    }

    @ParameterizedTest
    @CsvSource({
        "run lab, is no suite; choose from: cluster",
        "run --since nowhere, is no commit",
        "run --since HEAD, nothing has changed",
        "release 7, is no slice",
        "hunt 0, give the minutes"
    })
    void aWrongCommandIsRefused(String command, String message) throws Exception {
        assertThat(run(2, ".ci/" + command)).contains(message).hasLineCount(1);
    }

    @Test
    void eachTestOfThisRepositoryHasASuiteAndEachPatternAFile() throws Exception {
        assertThat(run(0, "cd '" + REPOSITORY + "' && " + """
                        source .ci/suites.sh
                        claimed=$(all-claims) all=$(files)
                        grep -E "^$(IFS=,; echo "${all_suites[*]}"),.*(Test|IT)[.]java$" <<<"$claimed"
                        grep '^[a-z]' .ci/suites | cut -d ' ' -f 1 | tr , '\\n' | grep -vxF "$(printf '%s\\n' "${all_suites[@]}")"
                        grep '^[a-z]' .ci/suites | cut -d ' ' -f 2- | tr -s ' ' '\\n' |
                          while read -r pattern; do grep -qE "$pattern" <<<"$all" || echo "$pattern"; done
                        """))
                .as("tests without a line in .ci/suites, unknown suites, and patterns without a file")
                .isEmpty();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(clone.resolve(path).getParent());
        Files.writeString(clone.resolve(path), text + "\n");
    }

    private String run(int expectedCode, String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script);
        builder.environment().merge("PATH", clone + "/target/bin", (others, own) -> own + ":" + others);
        builder.environment().put("XDG_CACHE_HOME", clone + "/target");
        Process process =
                builder.directory(clone.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(expectedCode);
        return output;
    }
}
