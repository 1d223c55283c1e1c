package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.worker.EnvironmentSecrets;
import org.ftqueue.text.FailureCause;
import org.junit.jupiter.api.Test;

/** The causes of errors that real libraries have raised, in workers and under {@code ftq work}. */
class LibraryErrorsTest {
    private static String causeOf(String title, String recorded) throws ProgramFailure {
        String text = recorded.replace("⏎", "\n");
        if (!title.startsWith("program")) {
            return FailureCause.of(text);
        }
        int output = text.indexOf(": ") + 2;
        byte[] bytes = text.substring(output).getBytes(StandardCharsets.UTF_8);
        ErrorTail tail = new ErrorTail(new WholeLines(shown -> {}), EnvironmentSecrets.in(Map.of()));
        tail.add(bytes, bytes.length);
        return FailureCause.of(text.substring(0, output) + tail.text());
    }

    @Test
    void differentErrorsHaveDifferentCausesAndAnIdMakesNone() throws Exception {
        List<String> paragraphs = List.of(Files.readString(Path.of("src/test/resources/library-errors.txt"))
                .split("\n\n"));
        List<String> causes = new ArrayList<>();
        int differInId = 0;
        for (String paragraph : paragraphs.subList(1, paragraphs.size())) {
            List<String> lines = paragraph.lines().toList();
            String title = lines.get(0);
            String cause = causeOf(title, lines.get(1));
            assertThat(causeOf(title, lines.get(2))).as(title).isEqualTo(cause);
            causes.add(cause);
            differInId += lines.get(1).equals(lines.get(2)) ? 0 : 1;
        }
        assertThat(causes).hasSize(70).doesNotHaveDuplicates();
        assertThat(differInId).isGreaterThanOrEqualTo(30);
    }
}
