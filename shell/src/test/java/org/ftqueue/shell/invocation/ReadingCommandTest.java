package org.ftqueue.shell.invocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ReadingCommandTest {
    private static final CommandLine TREE = TestEnvironment.tree();

    @ParameterizedTest
    @CsvSource({
        "queue size jobs, true",
        "queue pop jobs, false",
        "chat read, false",
        "queue limits, true",
        "queue limits --max-items 3, false",
        "queue failures jobs, true",
        "queue failures jobs --retry a, false",
        "local link n1 n2, true",
        "local link n1 n2 show, true",
        "local link n1 n2 cut, false",
        "causal link 1 3 delay 5s, false",
        "causal client bob get put read, true",
        "causal client bob read put a b, false",
        "causal client bob -f file, false",
        "access chat off, false",
        "use, true",
        "use --forget five, false",
        "use five, false"
    })
    void someCommandsOnlyReadInSomeForms(String line, boolean reads) {
        assertThat(ReadingCommand.isIn(TREE, List.of(line.split(" ")))).isEqualTo(reads);
    }

    @ParameterizedTest
    @CsvSource({
        "queue items jobs, true",
        "help all, true",
        "queue pop --help, true",
        "queue pop jobs, false",
        "watch 1s queue list, false",
        "source list.ftq, false",
        "queue list --unknown, false"
    })
    void theTypedWordsDecideWhetherACommandMayPage(String line, boolean pages) {
        assertThat(ReadingCommand.isIn(TREE, List.of(line.split(" ")))).isEqualTo(pages);
    }
}
