package org.ftqueue.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What changes access control, or closes sessions of others. While it is on, for those with {@link Right#ADMIN}. As text, each is a line
 * for the log.
 */
public sealed interface AccessCommand {

    /** From here on, rights are needed. Answer: nothing, or {@link Reason#NO_ADMIN}. Only for a node, or a client that stays admin. */
    record Enable() implements AccessCommand {
        @Override
        public String toString() {
            return "enable";
        }
    }

    /** Nobody needs rights any more; they are kept. Answer: nothing. */
    record Disable() implements AccessCommand {
        @Override
        public String toString() {
            return "disable";
        }
    }

    /** Adds to the rights of a client. Answer: nothing. */
    record Grant(AccessGrant grant) implements AccessCommand {
        public Grant {
            Objects.requireNonNull(grant, "grant");
        }

        @Override
        public String toString() {
            return "grant " + grant.rights() + " on '" + grant.pattern() + "' to '" + grant.name() + "'";
        }
    }

    /**
     * Takes rights from a client. Answer: nothing; {@link Reason#NO_SUCH_GRANT} if it has none of them, so that a mistyped
     * pattern is noticed. {@link Rights#ALL} on every pattern also takes the right to chat.
     *
     * @param rights  all of {@link Rights#BELOW_LEVEL_NINE} stand for {@link Rights#ALL}, which they were for earlier clients
     * @param pattern as it was granted; empty for every pattern
     */
    record Revoke(String name, Rights rights, Optional<String> pattern) implements AccessCommand {
        public Revoke {
            AccessGrant.requireName(name);
            pattern.ifPresent(AccessGrant::requirePattern);
            if (rights.isEmpty()) {
                throw new IllegalArgumentException("no rights are given");
            }
            rights = Rights.BELOW_LEVEL_NINE.minus(rights).isEmpty() ? Rights.ALL : rights;
        }

        @Override
        public String toString() {
            return "revoke " + rights + pattern.map(on -> " on '" + on + "'").orElse("") + " from '" + name + "'";
        }
    }

    /**
     * Lets whoever has the access key be known by a name. Answer: nothing; {@link Reason#LIMIT_EXCEEDED} if there are too many keys,
     * or one with this id.
     *
     * @param id             names the key
     * @param name           of the client
     * @param hash           SHA-256 of the key, in hexadecimal: the key itself is for its holder only
     * @param madeMillis     since 1970, by the clock of whoever makes it; for people
     * @param lifetimeMillis how long it is valid, outages included; 0 for ever
     */
    record AddKey(String id, String name, String hash, long madeMillis, long lifetimeMillis) implements AccessCommand {
        /** A hundred years. */
        public static final long MAX_LIFETIME_MILLIS = 36_525L * 24 * 3600 * 1000;

        private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

        public AddKey {
            requireId(id);
            AccessGrant.requireName(name);
            if (!HASH.matcher(hash).matches()) {
                throw new IllegalArgumentException("the hash of a key is a SHA-256 in hexadecimal");
            }
            if (madeMillis < 0 || lifetimeMillis < 0 || lifetimeMillis > MAX_LIFETIME_MILLIS) {
                throw new IllegalArgumentException(
                        "a key is good for 0 to " + MAX_LIFETIME_MILLIS + " ms, not " + lifetimeMillis);
            }
        }

        @Override
        public String toString() {
            return "make key " + id + " for '" + name + "'";
        }
    }

    /** Makes an access key good for nothing. Answer: nothing; {@link Reason#NO_SUCH_GRANT} if there is none. */
    record RevokeKey(String id) implements AccessCommand {
        public RevokeKey {
            requireId(id);
        }

        @Override
        public String toString() {
            return "revoke key " + id;
        }
    }

    /**
     * Closes sessions of any owner, except the one that sends this command. Answer: how many were closed; an id that names no
     * session is skipped.
     *
     * @param sessions   1 to {@link SessionInfo#MAX_PAGE} ids
     * @param idleMillis a session stays open if its {@link SessionInfo#idleMillis} is less than this
     */
    record CloseSessions(List<SessionId> sessions, long idleMillis) implements AccessCommand {
        public CloseSessions {
            sessions = List.copyOf(sessions);
            if (sessions.isEmpty() || sessions.size() > SessionInfo.MAX_PAGE) {
                throw new IllegalArgumentException(
                        "one command closes 1 to " + SessionInfo.MAX_PAGE + " sessions, not " + sessions.size());
            }
            if (idleMillis < 0) {
                throw new IllegalArgumentException("an idle time cannot be negative");
            }
        }

        @Override
        public String toString() {
            return "close session " + sessions.get(0)
                    + (sessions.size() > 1 ? " and " + (sessions.size() - 1) + " more" : "")
                    + (idleMillis > 0 ? " if idle for " + idleMillis + " ms" : "");
        }
    }

    /**
     * Makes the nodes refuse a certificate and close its connections. Answer: nothing; {@link Reason#LIMIT_EXCEEDED} if too many
     * are revoked.
     */
    record RevokeCertificate(RevokedCertificate certificate) implements AccessCommand {
        public RevokeCertificate {
            Objects.requireNonNull(certificate, "certificate");
        }

        @Override
        public String toString() {
            return "revoke certificate " + certificate.serialNumber();
        }
    }

    /** Undoes a {@link RevokeCertificate}. Answer: nothing; {@link Reason#NO_SUCH_GRANT} if there was none. */
    record ReinstateCertificate(String serialNumber) implements AccessCommand {
        public ReinstateCertificate {
            RevokedCertificate.requireSerialNumber(serialNumber);
        }

        @Override
        public String toString() {
            return "reinstate certificate " + serialNumber;
        }
    }

    /** Gives a client the right to chat. Answer: nothing; {@link Reason#LIMIT_EXCEEDED} if too many have it. */
    record GrantChat(String name) implements AccessCommand {
        public GrantChat {
            AccessGrant.requireName(name);
        }

        @Override
        public String toString() {
            return "grant chat to '" + name + "'";
        }
    }

    /** Takes the right to chat from a client. Answer: nothing; {@link Reason#NO_SUCH_GRANT} if it lacks it. */
    record RevokeChat(String name) implements AccessCommand {
        public RevokeChat {
            AccessGrant.requireName(name);
        }

        @Override
        public String toString() {
            return "revoke chat from '" + name + "'";
        }
    }

    /** Switches chat on or off, or opens it to every client. Answer: nothing. */
    record SetChatMode(ChatRules.Mode mode) implements AccessCommand {
        public SetChatMode {
            Objects.requireNonNull(mode, "mode");
        }

        @Override
        public String toString() {
            return "set chat " + mode.word();
        }
    }

    private static void requireId(String id) {
        if (!Identity.isKeyId(id)) {
            throw new IllegalArgumentException(
                    "the id of a key has 8 hexadecimal digits; 'ftq access keys' lists them");
        }
    }

    /** Reads. */
    sealed interface Query {
        /** Answer: the {@link AccessRules}, with the rights of the caller only if it is no {@link Right#ADMIN}. */
        record Show() implements Query {}

        /** As {@link Show}, from level 9. Only this answer has the rights of that level, at which a client of 0.9.0 would fail. */
        record ShowAll() implements Query {}

        /** Answer: a {@link KeyInfo} for each access key. */
        record Keys() implements Query {}

        /** Answer: the {@link ChatRules}, with no other client than the caller unless it is an admin. */
        record Chat() implements Query {}

        /** Answer: each {@link RevokedCertificate}. */
        record RevokedCertificates() implements Query {}

        /**
         * Lists open sessions in order of their ids. Answer: a {@link SessionInfo.Page}.
         *
         * @param after list ids above this one; {@link SessionId#NONE} for the first page
         * @param rows  most sessions of the page
         */
        record Sessions(SessionId after, int rows) implements Query {
            public Sessions {
                Objects.requireNonNull(after, "after");
                if (rows < 1 || rows > SessionInfo.MAX_PAGE) {
                    throw new IllegalArgumentException(
                            "a page has 1 to " + SessionInfo.MAX_PAGE + " rows, not " + rows);
                }
            }
        }
    }
}
