package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is stored of a program's standard error. */
class ErrorTailTest {
    private final ErrorTail tail = new ErrorTail(new WholeLines(shown -> {}));

    private void print(String text) throws ProgramFailure {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        tail.add(Arrays.copyOf(bytes, bytes.length + 5), bytes.length);
    }

    @Test
    void theEndIsKeptInWholeCharacters() throws ProgramFailure {
        print("ä".repeat(20_000));
        print("ä".repeat(100) + "\nthe cause\n");
        assertThat(tail.text(List.of())).matches("\\.\\.\\.ä{440,}\nthe cause");
        assertThat(tail.text(List.of()).getBytes(StandardCharsets.UTF_8))
                .hasSizeLessThanOrEqualTo(ErrorTail.MOST_BYTES);
    }

    @Test
    void bytesThatAreNoTextDoNotPushTheEndOut() throws ProgramFailure {
        byte[] binary = new byte[2_000];
        Arrays.fill(binary, (byte) 0xFF);
        tail.add(binary, binary.length);
        print("the cause");
        assertThat(tail.text(List.of())).endsWith("\uFFFDthe cause");
        assertThat(tail.text(List.of()).getBytes(StandardCharsets.UTF_8))
                .hasSizeLessThanOrEqualTo(ErrorTail.MOST_BYTES);
    }

    @Test
    void secretsAreLeftOut() throws ProgramFailure {
        print("+ login ses");
        print("ame\n");
        assertThat(tail.text(List.of("sesame", ""))).isEqualTo("+ login [secret]");
    }

    @Test
    void anAccessKeyIsLeftOutWhereTheEndBeginsInIt() throws ProgramFailure {
        print("ftqkey_0a_" + "5e".repeat(32) + " " + "x".repeat(ErrorTail.MOST_BYTES - 70));
        assertThat(tail.text(List.of())).doesNotContain("5e").endsWith("xxx");
    }

    @Test
    void aPrivateKeyIsLeftOutHoweverOftenItIsPrintedAndAlsoOnOneLine() throws ProgramFailure {
        String key =
                "-----BEGIN PRIVATE KEY-----\n" + ("Q".repeat(64) + "\n").repeat(48) + "-----END PRIVATE KEY-----\n";
        print(key.repeat(3) + "the cause");
        assertThat(tail.text(List.of(key))).doesNotContain("Q").endsWith("[secret]\nthe cause");
        print(key.replace('\n', ' '));
        assertThat(tail.text(List.of(key))).doesNotContain("Q");
    }
}
