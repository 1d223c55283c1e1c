package org.ftqueue.shell.command.labs.causal.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a client typed. A line that begins with no command is a text to post; one that begins with a command and cannot be
 * it is a mistake, and never posted. Neither capitals nor blanks and marks that nobody sees make a text of a command.
 */
public sealed interface Typed {

    record Put(String key, String value) implements Typed {}

    /** A post under a key that nobody else uses. */
    record Say(String text) implements Typed {}

    record Get(String key) implements Typed {}

    record Read() implements Typed {}

    /** @param seconds 1 to {@link #LONGEST_WAIT_SECONDS} */
    record Wait(int seconds) implements Typed {}

    /** The seconds come in the next line. */
    record WaitHowLong() implements Typed {}

    record Context() implements Typed {}

    record Help() implements Typed {}

    record Leave() implements Typed {}

    record Nothing() implements Typed {}

    /** @param hint what was wrong and what would be right */
    record Mistake(String hint) implements Typed {}

    int LONGEST_WAIT_SECONDS = 3_600;

    Pattern SECONDS = Pattern.compile("([0-9]{1,4}) *(s|seconds?)?");

    /** A word and what follows it. Blanks may be those of a web page, and marks without a shape stand before the word. */
    Pattern FIRST_WORD = Pattern.compile("[\\s\\p{Z}\\p{Cf}]*([^\\s\\p{Z}]+)[\\s\\p{Z}]*(.*)", Pattern.DOTALL);

    /** In a word: marks without a shape, and the colours of a terminal that it was copied from. */
    Pattern SHAPELESS = Pattern.compile("\u001B\\[[0-9;]*m|[\\p{Cf}\\p{Cc}]");

    /** The story of the ring: a word each. */
    Map<String, String> STORY = story();

    private static Map<String, String> story() {
        Map<String, String> story = new LinkedHashMap<>();
        story.put("lost", "I have lost my wedding ring!");
        story.put("found", "I have found my wedding ring!");
        story.put("glad", "I am glad to hear that!");
        return story;
    }

    /** How a line may begin, to complete from; with a blank behind those that take a word. */
    List<String> BEGINNINGS =
            List.of("lost", "found", "glad", "wait ", "say ", "read", "get ", "put ", "context", "help", "exit");

    List<String> HELP = List.of(
            "lost, found, glad  post one of the three lines of the story",
            "say TEXT           post any text; a line that starts with no command is posted too",
            "wait SECONDS       pause, and advance your Lamport clock by that many ticks; wait alone prompts",
            "read               list the newest 1,000 writes at your home, in the order they became visible",
            "get KEY            one value",
            "put KEY VALUE      give a key a value",
            "context            your Lamport time, and what your next write depends on",
            "exit               leave; so does Ctrl-D");

    /** One line. */
    static Typed parse(String line) {
        String text = line.strip();
        Matcher words = FIRST_WORD.matcher(text);
        if (!words.matches() || text.startsWith("#")) {
            return new Nothing();
        }
        String first = SHAPELESS.matcher(words.group(1)).replaceAll("");
        String rest = words.group(2);
        Optional<Typed> exact = command(first, rest);
        if (exact.isPresent()) {
            return exact.get();
        }
        // A sentence begins with a capital too, and few of them can be a command.
        String small = first.toLowerCase(Locale.ROOT);
        return command(small, rest)
                .filter(command -> !(command instanceof Mistake))
                .map(command -> rest.isEmpty() || command instanceof Wait ? command : either(small, text))
                .orElseGet(() -> new Say(text));
    }

    private static Typed either(String command, String text) {
        return new Mistake("is that the command '" + command + "'? It is typed in small letters; 'say " + text
                + "' posts the line");
    }

    /** Empty if there is no such command. */
    private static Optional<Typed> command(String command, String rest) {
        return Optional.ofNullable(
                switch (command) {
                    case "lost", "found", "glad" -> alone(command, rest, new Put(command, STORY.get(command)));
                    case "read" -> alone("read", rest, new Read());
                    case "context", "status" -> alone(command, rest, new Context());
                    case "help", "?" -> alone(command, rest, new Help());
                    case "exit", "quit" -> alone(command, rest, new Leave());
                    case "wait" -> rest.isEmpty() ? new WaitHowLong() : seconds(rest);
                    case "get" -> one(rest);
                    case "put" -> two(rest);
                    case "say" -> rest.isEmpty() ? new Mistake("say what? For example: say hello") : new Say(rest);
                    default -> null;
                });
    }

    /** The answer to how long to wait. */
    static Typed seconds(String answer) {
        String text = answer.replaceAll("[\\s\\p{Z}\\p{Cf}]+", " ").strip();
        Matcher matcher = SECONDS.matcher(text);
        int seconds = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
        return seconds < 1 || seconds > LONGEST_WAIT_SECONDS
                ? new Mistake("'wait' takes 1 to " + LONGEST_WAIT_SECONDS + " seconds"
                        + (text.isEmpty() ? "" : ", not '" + text + "'") + "; for example: wait 4")
                : new Wait(seconds);
    }

    /**
     * Commands one after the other, as words of a command line: each takes as many words as it always does, so that a text
     * is one word, in quotes.
     */
    static List<Typed> parse(List<String> words) {
        List<Typed> all = new ArrayList<>();
        int at = 0;
        while (at < words.size()) {
            String command = words.get(at);
            int end = at + 1 + operands(command);
            if (operands(command) < 0) {
                all.add(new Mistake(
                        "there is no command '" + command + "' for a client; there are lost, found, glad, wait"
                                + " SECONDS, say 'TEXT', read, get KEY, put KEY 'VALUE' and context"));
                return all;
            }
            List<String> given = words.subList(at + 1, Math.min(end, words.size()));
            all.add(given.size() < operands(command) ? missing(command) : exactly(command, given));
            at = end;
        }
        return all;
    }

    /** What stands in a word is that word, blanks at its ends and inside included. */
    private static Typed exactly(String command, List<String> given) {
        return switch (command) {
            case "say" -> given.get(0).isBlank() ? missing(command) : new Say(given.get(0));
            case "get" -> new Get(given.get(0));
            case "put" -> new Put(given.get(0), given.get(1));
            case "wait" -> seconds(given.get(0));
            default -> command(command, "").orElseThrow();
        };
    }

    private static Typed missing(String command) {
        return command.equals("wait") ? seconds("") : command(command, "").orElseThrow();
    }

    /** Negative if there is no such command. */
    private static int operands(String command) {
        return switch (command) {
            case "lost", "found", "glad", "read", "context", "status", "help", "exit", "quit" -> 0;
            case "wait", "say", "get" -> 1;
            case "put" -> 2;
            default -> -1;
        };
    }

    private static Typed alone(String command, String rest, Typed meant) {
        return rest.isEmpty()
                ? meant
                : new Mistake("'" + command + "' takes no arguments; 'say " + command + " " + rest
                        + "' would post that line");
    }

    private static Typed one(String rest) {
        Matcher words = FIRST_WORD.matcher(rest);
        return words.matches() && words.group(2).isEmpty()
                ? new Get(words.group(1))
                : new Mistake("'get' takes one key; for example: get found");
    }

    private static Typed two(String rest) {
        Matcher words = FIRST_WORD.matcher(rest);
        return words.matches() && !words.group(2).isEmpty()
                ? new Put(words.group(1), words.group(2))
                : new Mistake("'put' takes a key and a value; for example: put mood happy");
    }
}
