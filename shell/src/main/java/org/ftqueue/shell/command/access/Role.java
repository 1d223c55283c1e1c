package org.ftqueue.shell.command.access;

import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.statemachine.machine.Glob;
import org.ftqueue.statemachine.machine.RelayLabel;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The rights that an invitation grants for one job. */
enum Role {
    WORKER(Right.READ, Right.PUSH, Right.TAKE, Right.DECLARE),
    /** It lacks {@code declare}, with which it could change a worker's settings, and get the relay's queue before the worker. */
    PRODUCER(Right.READ, Right.PUSH),
    ADMIN(Right.ADMIN),
    BACKUP(Right.BACKUP),
    MONITOR(Right.MONITOR);

    /** Ends with a star that no backslash escapes. */
    private static final Pattern OPEN_ENDED = Pattern.compile("(?s).*(?<!\\\\)(\\\\\\\\)*\\*");

    @SuppressWarnings("ImmutableEnumChecker") // A record of one number.
    private final Rights rights;

    Role(Right... rights) {
        this.rights = Rights.of(rights);
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Reads and completes the word of a role. */
    static final class Words implements ITypeConverter<Role>, Iterable<String> {
        @Override
        public Role convert(String word) {
            return Stream.of(values())
                    .filter(role -> role.word().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + word + "' is not a role; there are " + String.join(", ", this)));
        }

        @Override
        public Iterator<String> iterator() {
            return Stream.of(values()).map(Role::word).iterator();
        }
    }

    boolean isOnQueues() {
        return !rights.minus(Rights.OF_CLUSTER).isEmpty();
    }

    /** Returns the grants for these patterns and their dead-letter queues. A role on the cluster ignores the patterns. */
    List<AccessGrant> grants(String client, List<String> patterns) {
        Stream<String> all = isOnQueues()
                ? patterns.stream()
                        .flatMap(pattern -> OPEN_ENDED.matcher(pattern).matches()
                                ? Stream.of(pattern)
                                : Stream.of(pattern, pattern + ".dead"))
                : Stream.of(AccessGrant.EVERY_QUEUE);
        return all.distinct()
                .map(pattern -> new AccessGrant(client, rights, pattern))
                .toList();
    }

    /** Returns whether a grant that the client has already allows nothing beyond the grants of this role. */
    boolean includes(AccessGrant held, List<AccessGrant> ofRole) {
        return this == ADMIN
                || (held.rights().minus(rights).isEmpty()
                        && ((this == WORKER && RelayLabel.is(held.pattern()))
                                || ofRole.stream().anyMatch(grant -> covers(grant.pattern(), held.pattern()))));
    }

    private static boolean covers(String pattern, String other) {
        return pattern.equals(other) || new Glob(pattern).covers(new Glob(other));
    }
}
