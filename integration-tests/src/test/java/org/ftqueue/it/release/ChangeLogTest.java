package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A break passes only if the change log has its step. */
class ChangeLogTest {
    private static final String BREAKS = "# Change log\n\n## 2.0.0\n\n### Breaks\n\n- **A step.** ";
    private static final Break OPTION = new Break("ftq queue pop --count", "gone");

    @ParameterizedTest
    @CsvSource({
        "ftq queue pop --count, --count",
        "ftq queue pop --count, ftq queue pop --count",
        "cluster status: nodes[].id, nodes[].id",
        "file of a cluster: tls.authority, tls.authority",
        "org.ftqueue.api.Reason.isFinal, Reason.isFinal()"
    })
    void aListedBreakPasses(String name, String span) {
        assertThat(ChangeLog.of(BREAKS + "`" + span + "` is gone.", "2.0.0").unlisted(List.of(new Break(name, "gone"))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--count has no backticks.",
                "`count`, `--counter` and `ftq queue take --count` are other names.",
                "`ftq queue pop` is not broken itself, and `...` is no name.",
                "\n\n### Changes\n\n- `--count`",
                "\n\n## 1.0.0\n\n### Breaks\n\n- `--count`"
            })
    void anUnlistedBreakFails(String text) {
        assertThatThrownBy(() -> ChangeLog.of(BREAKS + text, "2.0.0").assertLists(List.of(OPTION)))
                .hasMessageContainingAll(OPTION.name(), "CHANGELOG.md");
    }

    @Test
    void theStepsOfAnotherVersionDoNotCount() {
        assertThat(ChangeLog.of(BREAKS + "`--count`", "2.1.0").unlisted(List.of(OPTION)))
                .containsExactly(OPTION);
    }

    @Test
    void aRemovedCommandCoversItsOptions() {
        Break other = new Break("ftq queue popular", "gone");
        assertThat(ChangeLog.of(BREAKS + "`ftq queue pop`", "2.0.0")
                        .unlisted(List.of(new Break("ftq queue pop", "gone"), OPTION, other)))
                .containsExactly(other);
    }

    @Test
    void aRecordedListIsComparedByThisRule() {
        assertThatThrownBy(
                        () -> Releases.check("exit-codes.txt", name -> true, new TreeMap<>(), Releases.Keeping.EXACTLY))
                .hasMessageContainingAll("is gone", "CHANGELOG.md");
    }
}
