package org.ftqueue.shell.command.labs.causal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TypedTest {

    @Test
    void theStoryIsAWordEach() {
        assertThat(Typed.parse(" lost ")).isEqualTo(new Typed.Put("lost", "I have lost my wedding ring!"));
        assertThat(Typed.parse("found")).isEqualTo(new Typed.Put("found", "I have found my wedding ring!"));
        assertThat(Typed.parse("glad")).isEqualTo(new Typed.Put("glad", "I am glad to hear that!"));
    }

    @Test
    void aLineThatBeginsWithNoCommandIsPosted() {
        assertThat(Typed.parse("it is  here")).isEqualTo(new Typed.Say("it is  here"));
        assertThat(Typed.parse("say read")).isEqualTo(new Typed.Say("read"));
        assertThat(Typed.parse("  ")).isEqualTo(new Typed.Nothing());
        assertThat(Typed.parse("# a comment")).isEqualTo(new Typed.Nothing());
    }

    @Test
    void whatBeginsWithACommandAndCannotBeItIsNeverPosted() {
        for (String line : List.of("lost it", "read all", "wait a bit", "wait 0", "wait 3601", "get", "get a b")) {
            assertThat(Typed.parse(line)).as(line).isInstanceOf(Typed.Mistake.class);
        }
        assertThat(((Typed.Mistake) Typed.parse("found it!")).hint()).contains("'say found it!' would post that line");
    }

    @Test
    void secondsMayHaveTheirUnit() {
        for (String line : List.of("wait 4", "wait 4s", "wait 4 seconds", "Wait 4")) {
            assertThat(Typed.parse(line)).as(line).isEqualTo(new Typed.Wait(4));
        }
    }

    /** From a web page, a word processor, a telephone. */
    @Test
    void aCommandIsOneWhateverItWasWrittenWith() {
        assertThat(Typed.parse("put\u00A0lunch\u00A0at noon")).isEqualTo(new Typed.Put("lunch", "at noon"));
        assertThat(Typed.parse("\uFEFFget\u2003lunch\u00A0")).isEqualTo(new Typed.Get("lunch"));
        assertThat(Typed.parse("re\u200Bad")).isEqualTo(new Typed.Read());
        assertThat(Typed.parse("\u001B[32mread\u001B[0m")).isEqualTo(new Typed.Read());
        assertThat(Typed.parse("Lost")).isEqualTo(Typed.parse("lost"));
        assertThat(Typed.parse("READ\u00A0")).isEqualTo(new Typed.Read());
        assertThat(Typed.parse("say 10\u00A0km\u00A0")).isEqualTo(new Typed.Say("10\u00A0km\u00A0"));
    }

    @Test
    void aSentenceThatBeginsWithACapitalIsAskedForOnlyIfItCouldBeACommand() {
        for (String text : List.of("Found it!", "Read this first", "Wait for me", "Get well soon", "10\u00A0km")) {
            assertThat(Typed.parse(text)).isEqualTo(new Typed.Say(text));
        }
        for (String text : List.of("Put it down", "Get lunch", "Say hello")) {
            assertThat(Typed.parse(text))
                    .isInstanceOfSatisfying(
                            Typed.Mistake.class,
                            mistake -> assertThat(mistake.hint()).endsWith("'say " + text + "' posts the line"));
        }
    }

    @Test
    void aPersonWhoSlippedIsAsked() {
        for (String line :
                List.of("fuond", "lostt", "gald", "wait4", "rea", "/quit", "wiat 4", "ptu lunch noon", "sya hi")) {
            assertThat(Mistyped.hint(line))
                    .as(line)
                    .hasValueSatisfying(hint -> assertThat(hint).startsWith("did you mean '"));
        }
        for (String line :
                List.of("lost", "Lost", "hello", "But I saw it", "red is nice", "say fuond", "", "wait 4", "thanks")) {
            assertThat(Mistyped.hint(line)).as(line).isEmpty();
        }
    }

    @Test
    void wordsOfACommandLineAreTakenAsEachCommandAlwaysTakesThem() {
        assertThat(Typed.parse(List.of("lost", "wait", "4", "say", "two words", "put", "a", " b c", "read")))
                .containsExactly(
                        new Typed.Put("lost", "I have lost my wedding ring!"),
                        new Typed.Wait(4),
                        new Typed.Say("two words"),
                        new Typed.Put("a", " b c"),
                        new Typed.Read());
        assertThat(Typed.parse(List.of("read", "hello"))).last().isInstanceOf(Typed.Mistake.class);
        for (String command : List.of("get", "wait", "say", "put")) {
            assertThat(Typed.parse(List.of(command))).singleElement().isInstanceOf(Typed.Mistake.class);
        }
        assertThat(Typed.parse(List.<String>of())).isEmpty();
    }
}
