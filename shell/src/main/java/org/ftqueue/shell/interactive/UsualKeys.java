package org.ftqueue.shell.interactive;

import java.util.List;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.LineReader;
import org.jline.reader.Macro;
import org.jline.reader.Reference;
import org.jline.reader.Widget;

/** The sequences that terminals send for their editing keys. Behind ssh or a multiplexer, they are often not those that TERM describes. */
final class UsualKeys {
    static final List<String> HOME = List.of("\033[H", "\033OH", "\033[1~", "\033[7~");
    static final List<String> END = List.of("\033[F", "\033OF", "\033[4~", "\033[8~");
    static final List<String> UP = List.of("\033[A", "\033OA");
    static final List<String> DOWN = List.of("\033[B", "\033OB");

    /** As xterm numbers them: 1, plus 1 for Shift, 2 for Alt, 4 for Ctrl and 8 for Meta. */
    private static final int MOST_MODIFIERS = 10;

    /** F12. */
    private static final int LAST_NUMBERED_KEY = 24;

    private UsualKeys() {}

    static void bindIn(KeyMap<Binding> keys) {
        keys.bind(new Reference(LineReader.BEGINNING_OF_LINE), HOME);
        keys.bind(new Reference(LineReader.END_OF_LINE), END);
        keys.bind(new Reference(LineReader.DELETE_CHAR), "\033[3~");
        keys.bind(new Reference(LineReader.UP_LINE_OR_SEARCH), UP);
        keys.bind(new Reference(LineReader.DOWN_LINE_OR_SEARCH), DOWN);
        keys.bind(new Reference(LineReader.FORWARD_CHAR), "\033[C", "\033OC");
        keys.bind(new Reference(LineReader.BACKWARD_CHAR), "\033[D", "\033OD");
        bindKeypad(keys);
        bindModified(keys);
    }

    /** JLine puts the keypad into its application mode, where each key sends a letter that is 64 above its character. */
    private static void bindKeypad(KeyMap<Binding> keys) {
        for (char key : "*+,-./0123456789\r".toCharArray()) {
            keys.bind(new Macro(String.valueOf(key)), "\033O" + (char) (key + 64));
        }
        keys.bind(new Macro("="), "\033OX");
    }

    /** JLine inserts the end of a sequence that it does not know. So each key with Shift, Alt or Ctrl acts, or does nothing. */
    private static void bindModified(KeyMap<Binding> keys) {
        Widget nothing = () -> true;
        Reference nextWord = new Reference(LineReader.FORWARD_WORD);
        Reference previousWord = new Reference(LineReader.BACKWARD_WORD);
        for (int modifiers = 1; modifiers <= MOST_MODIFIERS; modifiers++) {
            String with = modifiers == 1 ? "" : ";" + modifiers;
            if (modifiers > 1) {
                keys.bind(nextWord, "\033[1" + with + "C");
                keys.bind(previousWord, "\033[1" + with + "D");
                keys.bind(new Reference(LineReader.BEGINNING_OF_LINE), "\033[1" + with + "H");
                keys.bind(new Reference(LineReader.END_OF_LINE), "\033[1" + with + "F");
                "ABEPQRS".chars().forEach(key -> keys.bindIfNotBound(nothing, "\033[1" + with + (char) key));
            }
            for (int key = 1; key <= LAST_NUMBERED_KEY; key++) {
                keys.bindIfNotBound(nothing, "\033[" + key + with + "~");
            }
        }
        // Alt as a further escape, and Ctrl in rxvt.
        keys.bind(nextWord, "\033\033[C", "\033\033OC", "\033Oc");
        keys.bind(previousWord, "\033\033[D", "\033\033OD", "\033Od");
        for (String other :
                List.of("\033[A", "\033[B", "\033OA", "\033OB", "Oa", "Ob", "[E", "OE", "OP", "OQ", "OR", "OS", "[Z")) {
            keys.bindIfNotBound(nothing, "\033" + other);
        }
    }
}
