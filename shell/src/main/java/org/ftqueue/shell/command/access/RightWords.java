package org.ftqueue.shell.command.access;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.shell.environment.Failure;
import org.jspecify.annotations.Nullable;

/** What can be granted, for those who type it. */
final class RightWords implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return Stream.concat(Rights.ALL.list().stream().map(Right::word), Stream.of(ChatRules.RIGHT))
                .iterator();
    }

    /**
     * Returns whether the words name the right to chat.
     *
     * @param pattern null if the user gave none
     * @throws Failure if they name it together with other rights or with queues
     */
    static boolean isChat(String words, @Nullable String pattern) {
        boolean named = List.of(words.split(",", -1)).contains(ChatRules.RIGHT);
        if (named && !(words.equals(ChatRules.RIGHT) && (pattern == null || pattern.equals(AccessGrant.EVERY_QUEUE)))) {
            throw Failure.usage("chat is a right on the whole cluster; name it alone, without a pattern");
        }
        return named;
    }

    /**
     * Parses rights other than chat, such as {@code push,take}.
     *
     * @throws Failure if a word is no right
     */
    static Rights parse(String words) {
        for (String word : words.split(",", -1)) {
            if (Right.ofWord(word).isEmpty()) {
                throw Failure.usage("'" + word + "' is not a right; there are " + String.join(", ", new RightWords()));
            }
        }
        return Rights.parse(words);
    }
}
