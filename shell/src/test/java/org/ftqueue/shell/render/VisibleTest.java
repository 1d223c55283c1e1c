package org.ftqueue.shell.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.internal.text.ShellWord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VisibleTest {

    /** Persian, Hindi, Malayalam with a joiner at its end, and emoji with a skin tone and a variation selector. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645",
                "\u0915\u094d\u200d\u0937",
                "\u0d05\u0d35\u0d28\u0d4d\u200d",
                "\ud83d\udc69\ud83c\udffd\u200d\ud83d\udd2c",
                "\ud83c\udff3\ufe0f\u200d\ud83c\udf08"
            })
    void aJoinerThatIsPartOfTheSpellingIsShownAsTyped(String name) {
        assertThat(Cell.visible(name)).isEqualTo(name);
        assertThat(Visible.line(name)).isEqualTo(name);
        assertThat(ShellWord.of(name)).isEqualTo("'" + name + "'");
    }

    @Test
    void whatHidesOrReversesTextIsACode() {
        assertThat(Cell.visible("\u200dad\u200cmin \u200d")).isEqualTo("\\u200dad\\u200cmin \\u200d");
        assertThat(Cell.visible("\u0645\u200c\u200c\u202e\u200b")).isEqualTo("\u0645\u200c\\u200c\\u202e\\u200b");
    }
}
