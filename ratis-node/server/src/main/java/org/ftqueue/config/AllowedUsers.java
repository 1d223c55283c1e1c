package org.ftqueue.config;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The users of the machine that are served without TLS, beside the server's own user and root.
 *
 * @param names     user names or numeric ids
 * @param everybody true after {@code --insecure}, which a file cannot say
 */
public record AllowedUsers(List<String> names, boolean everybody) {
    /** No further user. */
    public static final AllowedUsers NONE = new AllowedUsers(List.of(), false);

    static final String FORM = "user names or ids with commas between them, such as shop,1001";

    private static final Pattern USER = Pattern.compile("[\\w][\\w.@$-]{0,255}");

    public AllowedUsers {
        names = List.copyOf(names);
    }

    /**
     * Reads a list such as {@code shop,1001}.
     *
     * @throws IllegalArgumentException if it is none, with one line for the user
     */
    public static AllowedUsers parse(String text) {
        List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (!names.stream().allMatch(USER.asMatchPredicate())) {
            throw new IllegalArgumentException("--allow-user takes " + FORM);
        }
        return new AllowedUsers(names, false);
    }

    /** Returns the users that either list allows. */
    public AllowedUsers and(AllowedUsers more) {
        return new AllowedUsers(
                Stream.concat(names.stream(), more.names.stream()).distinct().toList(), everybody || more.everybody);
    }

    /** Returns the names as {@link #parse} reads them. */
    @Override
    public String toString() {
        return String.join(",", names);
    }
}
