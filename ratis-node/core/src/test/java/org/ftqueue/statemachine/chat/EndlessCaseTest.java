package org.ftqueue.statemachine.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UserName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Patterns that would keep a node busy for ever. */
class EndlessCaseTest {
    private static final int LONGEST_CIRCLE = 10;

    private static NameMatcher matcher(String pattern) {
        return NameMatcher.of(new NamePattern(NamePattern.Syntax.REGULAR_EXPRESSION, pattern));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u1c80",
                "(?-i)a\u1c88",
                "[\u1c84]",
                "\\\u1c81",
                "\\x{1c80}",
                "\\x{0000001C85}",
                "[a-\\x{10ffff}]",
                "[^a-\\x{ffff}]",
                "[a-\u1e9e]",
                "[a-\\\u1e9e]",
                "[\\n-\ud83d\ude00]",
                "[\\x{41}-\u4e00]",
                "[\\\\x{4e00}-\\x{9fa5}]"
            })
    void whatWouldNeverEndIsRefusedAtOnce(String pattern) {
        assertTimeoutPreemptively(
                Duration.ofSeconds(20),
                () -> assertThatThrownBy(() -> matcher(pattern))
                        .isInstanceOf(RejectedException.class)
                        .extracting(refused -> ((RejectedException) refused).reason())
                        .isEqualTo(Reason.BAD_PATTERN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[a-z]", "[\u0430-\u044f]+", "[\u4e00-\u9fa5]", "\u1e9e-x", "-", "a-", "\\x{4e00}"})
    void othersAreNot(String pattern) {
        assertThat(matcher(pattern).test().test(UserName.parse("\u1c80"))).isFalse();
    }

    @Test
    void aNameMayHaveThem() {
        assertThat(matcher(".*\u0432").test().test(UserName.parse("\u1c80\u0432")))
                .isTrue();
    }

    /** Goes through every character as RE2/J does; a JDK with a newer Unicode may bring more of them. */
    @Test
    void noOtherCharacterHasCasesThatGoInCircles() throws ReflectiveOperationException {
        Method next = Class.forName("com.google.re2j.Unicode").getDeclaredMethod("simpleFold", int.class);
        next.setAccessible(true);
        List<Integer> endless = new ArrayList<>();
        for (int point = 0; point <= Character.MAX_CODE_POINT; point++) {
            int other = (int) next.invoke(null, point);
            for (int steps = 0; steps < LONGEST_CIRCLE && other != point; steps++) {
                other = (int) next.invoke(null, other);
            }
            if (other != point) {
                endless.add(point);
            }
        }
        assertThat(endless)
                .isEqualTo(IntStream.rangeClosed(EndlessCase.FIRST, EndlessCase.LAST)
                        .boxed()
                        .toList());
    }
}
