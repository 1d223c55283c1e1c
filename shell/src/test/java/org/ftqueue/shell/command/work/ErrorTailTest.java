package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.worker.EnvironmentSecrets;
import org.junit.jupiter.api.Test;

/** What is stored of a program's standard error. */
class ErrorTailTest {
    private static final String KEY =
            "-----BEGIN PRIVATE KEY-----\n" + ("Q".repeat(64) + "\n").repeat(48) + "-----END PRIVATE KEY-----\n";

    private final ErrorTail tail = new ErrorTail(
            new WholeLines(shown -> {}), EnvironmentSecrets.in(Map.of()).and(List.of("sesame", "", KEY)));

    private void print(String text) throws ProgramFailure {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        tail.add(Arrays.copyOf(bytes, bytes.length + 5), bytes.length);
    }

    @Test
    void theEndIsKeptInWholeCharacters() throws ProgramFailure {
        print("ä".repeat(20_000));
        print("ä".repeat(100) + "\nthe cause\n");
        assertThat(tail.text()).matches("\\.\\.\\.ä{440,}\nthe cause");
        assertThat(tail.text().getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(ErrorTail.MOST_BYTES);
    }

    @Test
    void bytesThatAreNoTextDoNotPushTheEndOut() throws ProgramFailure {
        byte[] binary = new byte[2_000];
        Arrays.fill(binary, (byte) 0xFF);
        tail.add(binary, binary.length);
        print("the cause");
        assertThat(tail.text()).endsWith("\uFFFDthe cause");
        assertThat(tail.text().getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(ErrorTail.MOST_BYTES);
    }

    @Test
    void secretsAreLeftOut() throws ProgramFailure {
        print("+ login ses");
        print("ame\n");
        assertThat(tail.text()).isEqualTo("+ login [secret]");
    }

    @Test
    void anAccessKeyIsLeftOutWhereTheEndBeginsInIt() throws ProgramFailure {
        print("ftqkey_0a_" + "5e".repeat(32) + " " + "x".repeat(ErrorTail.MOST_BYTES - 70));
        assertThat(tail.text()).doesNotContain("5e").endsWith("xxx");
    }

    @Test
    void aPrivateKeyIsLeftOutHoweverOftenItIsPrintedAndAlsoOnOneLine() throws ProgramFailure {
        print(KEY.repeat(3) + "the cause");
        assertThat(tail.text()).doesNotContain("Q").endsWith("[secret]\nthe cause");
        print(KEY.replace('\n', ' '));
        assertThat(tail.text()).doesNotContain("Q");
    }

    @Test
    void theErrorIsKeptWhereverItIsAndWithoutSecrets() throws ProgramFailure {
        print("starting\n".repeat(2_000) + "LoginError: ses");
        print("ame is wrong" + "語".repeat(9_000) + "\n" + "cleaning up\n".repeat(2_000));
        assertThat(tail.text())
                .startsWith("LoginError: [secret] is wrong")
                .contains("語\n[...]\n")
                .endsWith("cleaning up");
        assertThat(tail.text().getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(ErrorTail.MOST_BYTES);
    }
}
