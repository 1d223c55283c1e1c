package org.ftqueue.it.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries the checker of generated jobs on broken traces. */
class ProgramModelTest {
    private static final ProgramModel PROGRAM = new ProgramModel("""
            job
              each-unwritten e$ 2
                once e$
                  write e$
                  push a$
                  undo
                    push undone
                  end
                  push b$
                end
              end
              try
                once failed
                  write failed
                  fail
                end
              end
              try
                step s
                  push dropped
                  fail
                end
              end
              enqueue p
            end
            """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            e0 e1     | a0 b0 a1 b1 p   | true  |            | []
            e0        | a0 b0           | false |            | []
            e0        | a0 b0           | true  |            | [SKIPPED e1, SKIPPED p]
            e0        | a0              | false |            | [MISSING b0]
            e0 e0     | a0 b0 p p       | false |            | [DOUBLED e0, DOUBLED p]
            e0        | a0 b0 b0 p p    | false | RESTARTED  | [DOUBLED b0]
            e0        | a0 b0 b0 p p    | false | LOST_LEASE | [DOUBLED b0]
            e0        | a0 b0 p p p     | false | LOST_LEASE | [DOUBLED p]
            e0 failed | a0 b0 a1        | false |            | [LEFT_BEHIND failed, LEFT_BEHIND a1]
            e0        | a0 b0 dropped   | false |            | [LEFT_BEHIND dropped]
            e0        | a0 undone b0    | false |            | [LEFT_BEHIND undone]
            e0 e1     | a1 b1 a0 b0     | false |            | [OUT_OF_ORDER [a0, b0, a1, b1]]
            e0 e1     | a1 b1 b0 a0     | false | OVERLAPPED | [OUT_OF_ORDER [a0, b0]]
            """)
    void findsEachViolation(String writes, String pushes, boolean done, ProgramModel.Excuse excuse, String expected) {
        var traces = new ProgramModel.Traces(List.of(writes.split(" ")), List.of(pushes.split(" ")), done);
        assertThat(PROGRAM.check(traces, excuse == null ? List.of() : List.of(excuse)))
                .hasToString(expected);
    }
}
