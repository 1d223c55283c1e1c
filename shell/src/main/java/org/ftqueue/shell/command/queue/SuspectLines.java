package org.ftqueue.shell.command.queue;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises lines of a file that were not meant as items. Thread-safe. */
final class SuspectLines {
    private static final Pattern EXPORTED =
            Pattern.compile("\\{(\"items\":\\[\\{)?\"id\":\"[0-9]+-[0-9a-f.]+\",\"item(Base64)?\":");

    private SuspectLines() {}

    /** Returns whether the line is empty or has only white space. */
    static boolean isEmpty(byte[] line) {
        if (line.length > 0 && line[0] > ' ') {
            return false;
        }
        return new String(line, StandardCharsets.UTF_8)
                .chars()
                .allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c));
    }

    /** Returns what is wrong with a line, and how to push either meaning. Lines are numbered from 1. */
    static Optional<String> mistake(byte[] line, long number) {
        if (isEmpty(line)) {
            return Optional.of("is " + (line.length == 0 ? "empty" : "blank")
                    + "; add --skip-empty to leave such lines out, or --raw to push them");
        } else if (number == 1
                && EXPORTED.matcher(new String(line, StandardCharsets.UTF_8)).lookingAt()) {
            return Optional.of("is a record of an export or a listing; 'ftq queue import' loads its item with group and"
                    + " attributes, and --raw pushes each record as a body");
        } else if (isPartOfJson(line)) {
            return Optional.of(
                    "is only a part of a JSON value; if the input was not cut off, push it as one item with --whole,"
                            + " write one value on each line with jq -c, or push the lines as they are with --raw");
        }
        return Optional.empty();
    }

    /** Returns whether a JSON object or array begins here, and is still open at the end, or is an object before a last comma. */
    private static boolean isPartOfJson(byte[] line) {
        if (!beginsJson(line)) {
            return false;
        }
        int depth = 0;
        for (int at = 0; at < line.length; at++) {
            byte next = line[at];
            if (next == '"') {
                at = endOfString(line, at + 1);
            } else if (next == '{' || next == '[') {
                depth++;
            } else if ((next == '}' || next == ']') && --depth == 0) {
                return next == '}' && at == line.length - 2 && line[at + 1] == ',';
            }
        }
        return true;
    }

    /** Returns the index of the closing quote, or one beyond the line. */
    private static int endOfString(byte[] line, int from) {
        int at = from;
        while (at < line.length && line[at] != '"') {
            at += line[at] == '\\' ? 2 : 1;
        }
        return at;
    }

    /** After its first brackets, JSON has a name, or in an array also a number. Text such as {@code [INFO] started} has neither. */
    private static boolean beginsJson(byte[] line) {
        byte bracket = 0;
        for (byte next : line) {
            if (next == '{' || next == '[') {
                bracket = next;
            } else if (next != ' ' && next != '\t') {
                return bracket != 0 && (next == '"' || (bracket == '[' && next >= '0' && next <= '9'));
            }
        }
        return bracket != 0;
    }
}
