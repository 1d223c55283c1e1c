package org.ftqueue.api;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Who may chat. The right to chat is kept apart from {@link Rights}.
 *
 * @param clients names of the clients that have the right, in ascending order; admins have it without being named
 */
public record ChatRules(Mode mode, List<String> clients) {
    /** The right, as users write it. */
    public static final String RIGHT = "chat";

    /** Most clients that can have the right. */
    public static final int MAX_CLIENTS = 1_000;

    /** The switch for chat. Its code is stored in logs and snapshots, and never changes. */
    public enum Mode {
        /** Chat needs the right while access control is on. */
        ON(1),
        /** Every client may chat, also while access control is on. */
        OPEN(2),
        /** Nobody may chat, also while access control is off. Accounts and messages are kept. */
        OFF(3),
        /** A mode of a newer node that this version does not know. Only replies have it; a node refuses it in a command. */
        UNKNOWN(255);

        private final int code;

        Mode(int code) {
            this.code = code;
        }

        /** Returns the byte that stands for this mode. */
        public int code() {
            return code;
        }

        /** Returns the mode as users write it: {@code off}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /**
         * Returns the mode with this code; never {@link #UNKNOWN}.
         *
         * @throws IllegalArgumentException if there is none
         */
        public static Mode ofCode(int code) {
            for (Mode mode : values()) {
                if (mode.code == code && mode != UNKNOWN) {
                    return mode;
                }
            }
            throw new IllegalArgumentException(
                    "chat mode " + code + " does not exist; there are 1 on, 2 open and 3 off");
        }
    }

    public ChatRules {
        Objects.requireNonNull(mode, "mode");
        clients = List.copyOf(clients);
        clients.forEach(AccessGrant::requireName);
    }
}
