package org.ftqueue.shell.repl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.ftqueue.shell.command.CommandGrammar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MisreadingTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "see you in room #5 at noon",
                "room # 5",
                "#1 fan",
                "I'm late, don't wait",
                "he said \"no\" twice",
                "it is in C:\\temp",
                "'tis Bob's",
                "a && b"
            })
    void theSuggestedFormKeepsAMessageWhole(String text) throws LineSyntaxException {
        String refusal = refusal("ftq chat send --as 'Ann B' bob " + text);
        Statement corrected = only("chat send bob " + refusal.replaceFirst(".*as text, write ", ""));
        assertThat(corrected).isEqualTo(new Statement(List.of("chat", "send", "bob", text), false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "< items.txt",
                "<items.txt",
                "a && queue size jobs",
                "a || b",
                "a | cat",
                "a > out",
                "a 2>&1",
                "a &",
                "$(date)",
                "\"C:\\temp\\new\"",
                "'O''Brien'",
                "\"C:\\dir\"",
                "issue #5"
            })
    void operatorsAndLostCharactersInAPushAreRefusedUnlessTheyFollowTwoDashes(String items) throws LineSyntaxException {
        assertThat(refusal("queue push jobs " + items)).contains("as text, write");
        assertThat(refusal("expect -- queue push jobs " + items)).contains("as text, write");
        assertThat(only("queue push jobs -- " + items).words()).startsWith("queue", "push", "jobs", "--");
    }

    @Test
    void aLineHasLimits() throws LineSyntaxException {
        assertThat(LineParser.parse("a;".repeat(10_000), new CommandGrammar())).hasSize(10_000);
        assertThat(refusal("a;".repeat(10_001))).startsWith("a line has at most 10000 commands");
        assertThat(only("a ".repeat(200_000)).words()).hasSize(200_000);
        assertThat(refusal("a ".repeat(200_001))).startsWith("a line has at most 200000 words");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "queue push jobs a 'b c' \"d\\n\" # comment",
                "queue push jobs '<' \\> '&&' a#b a|b <b>x</b> http://h/?a=1&b=2",
                "queue push jobs 'it'\\''s' --attr a='b c'",
                "chat send 'Bob B' hello there --as 'Ann B'",
                "chat send bob 'room #5' # comment",
                "-chat send --as=Ann -o json -y bob 'room 5'",
                "chat send bob you & me <3"
            })
    void plainLinesPass(String line) throws LineSyntaxException {
        assertThat(LineParser.parse(line, new CommandGrammar())).hasSize(1);
    }

    @Test
    void oneApostropheIsRefusedWithoutWaitingForAnother() {
        assertThatThrownBy(() -> only("chat send bob sorry, I'm late"))
                .hasMessageEndingWith("write \"sorry, I'm late\"")
                .isInstanceOfSatisfying(
                        LineSyntaxException.class,
                        e -> assertThat(e.isUnfinished()).isFalse());
    }

    @Test
    void anOpCodeKeepsTheRestOfItsLine() throws LineSyntaxException {
        String line = "5|Ben|I'm in  #5; \"C:\\new\" \\";
        assertThat(only(" " + line)).isEqualTo(new Statement(List.of(line), false));
        assertThat(only("-" + line)).isEqualTo(new Statement(List.of(line), true));
    }

    private static Statement only(String line) throws LineSyntaxException {
        List<Statement> statements = LineParser.parse(line, new CommandGrammar());
        assertThat(statements).hasSize(1);
        return statements.get(0);
    }

    private static String refusal(String line) {
        return String.valueOf(
                assertThrows(LineSyntaxException.class, () -> LineParser.parse(line, new CommandGrammar()))
                        .getMessage());
    }
}
