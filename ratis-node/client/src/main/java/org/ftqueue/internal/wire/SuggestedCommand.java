package org.ftqueue.internal.wire;

import org.ftqueue.internal.text.ShellWord;

/** Writes a command of {@code ftq} for the text of a reply. The shell recognises this form, and adds the options that name the cluster. */
public final class SuggestedCommand {
    private SuggestedCommand() {}

    /** Returns the command in single quotes, with its operands quoted for a shell. */
    public static String of(String words, Object... operands) {
        return "'ftq " + words + " " + ShellWord.operands(operands) + "'";
    }
}
