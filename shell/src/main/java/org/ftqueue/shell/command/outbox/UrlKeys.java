package org.ftqueue.shell.command.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ftqueue.shell.environment.Failure;

/**
 * The keys of a database's URL that no rule has used yet, so that none is lost unnoticed. Methods take names in their {@link #plain} form.
 * For one thread.
 */
final class UrlKeys {
    private final List<UrlKey> left;

    /**
     * One key with its decoded value. No message quotes a value.
     *
     * @param shown how a message names it
     */
    record UrlKey(String name, String value, String shown) {
        UrlKey(String name, String value) {
            this(name, value, "key '" + name + "'");
        }

        boolean isPassword() {
            return plain(name).matches("(?s).*passw(or)?d.*");
        }

        Failure refused(String causeAndRemedy) {
            return Failure.usage("the database's " + shown + " " + causeAndRemedy);
        }

        @Override
        public String toString() {
            return shown;
        }
    }

    UrlKeys(List<UrlKey> keys) {
        this.left = new ArrayList<>(keys);
    }

    /** Returns one spelling for {@code ssl-mode}, {@code ssl_mode} and {@code sslMode}. */
    static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    boolean has(String... names) {
        return !find(names).isEmpty();
    }

    /** Removes and returns the keys with these names, in the URL's order. */
    List<UrlKey> take(String... names) {
        List<UrlKey> found = find(names);
        left.removeAll(found);
        return found;
    }

    /** As {@link #take}, and returns the last value. */
    Optional<String> takeValue(String... names) {
        return take(names).stream().map(UrlKey::value).reduce((earlier, later) -> later);
    }

    List<UrlKey> left() {
        return List.copyOf(left);
    }

    private List<UrlKey> find(String... names) {
        return left.stream()
                .filter(key -> List.of(names).contains(plain(key.name())))
                .toList();
    }
}
