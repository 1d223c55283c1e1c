package org.ftqueue.shell.interactive;

import java.util.List;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.LineReader;
import org.jline.reader.Reference;

/** The sequences that terminals send for their editing keys. Behind ssh or a multiplexer, they are often not those that TERM describes. */
final class UsualKeys {
    static final List<String> HOME = List.of("\033[H", "\033OH", "\033[1~", "\033[7~");
    static final List<String> END = List.of("\033[F", "\033OF", "\033[4~", "\033[8~");
    static final List<String> UP = List.of("\033[A", "\033OA");
    static final List<String> DOWN = List.of("\033[B", "\033OB");

    private UsualKeys() {}

    static void bindIn(KeyMap<Binding> keys) {
        keys.bind(new Reference(LineReader.BEGINNING_OF_LINE), HOME);
        keys.bind(new Reference(LineReader.END_OF_LINE), END);
        keys.bind(new Reference(LineReader.DELETE_CHAR), "\033[3~");
        keys.bind(new Reference(LineReader.UP_LINE_OR_SEARCH), UP);
        keys.bind(new Reference(LineReader.DOWN_LINE_OR_SEARCH), DOWN);
        keys.bind(new Reference(LineReader.FORWARD_CHAR), "\033[C", "\033OC");
        keys.bind(new Reference(LineReader.BACKWARD_CHAR), "\033[D", "\033OD");
    }
}
