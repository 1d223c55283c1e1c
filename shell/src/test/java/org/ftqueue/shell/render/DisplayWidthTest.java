package org.ftqueue.shell.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisplayWidthTest {
    @Test
    void aCutNeverSplitsACharacterOrPassesItsWidth() {
        assertThat(List.of(0, 1, 4, 5, 7, 8))
                .map(columns -> DisplayWidth.cut("日本🎉語", columns))
                .containsExactly("", "…", "日…", "日本…", "日本🎉…", "日本🎉語");
        assertThat(DisplayWidth.cut("cafe\u0301", 4)).isEqualTo("cafe\u0301");
    }

    @Test
    void linesBreakAtSpacesOrElseBetweenCharacters() {
        assertThat(DisplayWidth.wrap("one two three 日本語のキュー", 7, 5))
                .containsExactly("one two", "three", "日本", "語の", "キュ", "ー");
    }

    @Test
    void latinTextNeedsNoClassOfJline() throws Exception {
        URL ours = DisplayWidth.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader alone = new URLClassLoader(new URL[] {ours}, ClassLoader.getPlatformClassLoader())) {
            Method width = alone.loadClass(DisplayWidth.class.getName()).getMethod("of", String.class);
            assertThat(width.invoke(null, "jobs for Jürgen…")).isEqualTo(16);
            assertThatThrownBy(() -> width.invoke(null, "日本")).hasCauseInstanceOf(NoClassDefFoundError.class);
        }
    }
}
