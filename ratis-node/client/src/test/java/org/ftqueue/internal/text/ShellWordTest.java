package org.ftqueue.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShellWordTest {

    @Test
    void bashReadsEachWordAsItWasGiven() throws IOException {
        List<String> words = List.of(
                "jobs",
                "",
                "a b",
                "it's",
                "$(id)",
                "`id`",
                "~",
                "*",
                "{a,b}",
                "#x",
                "a;b",
                "a\\b",
                "é",
                "a\nb",
                "\t1",
                "a\u202eb'\\",
                "a\u00a0b",
                "\udb40\udc41",
                "\"",
                "!x");
        Process bash = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (OutputStream script = bash.getOutputStream()) {
            script.write(("LC_ALL=C; printf '%s\\0' " + ShellWord.line(words)).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(String.join("\0", words) + "\0");
    }

    @Test
    void onlyWhatNeedsQuotesGetsThem() {
        assertThat(ShellWord.line(List.of("jobs.dead-1", "--for=1h", "grün", "a b", "a\u202eb")))
                .isEqualTo("jobs.dead-1 --for=1h grün 'a b' $'a\\xe2\\x80\\xaeb'");
    }

    @Test
    void aValueThatBeginsWithADashIsNoOption() {
        assertThat(ShellWord.operands("a", "-b")).isEqualTo("-- a -b");
        assertThat(ShellWord.operands("a", "b")).isEqualTo("a b");
        assertThat(ShellWord.of(Path.of("-d"))).isEqualTo("./-d");
    }
}
