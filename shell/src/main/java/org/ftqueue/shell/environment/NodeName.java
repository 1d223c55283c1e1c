package org.ftqueue.shell.environment;

import java.util.Arrays;
import java.util.Locale;
import org.ftqueue.api.NodeId;

/** A node of a running cluster as a command names it: by its id, or by its role. */
public sealed interface NodeName {

    /** For the help of each parameter of this type. */
    String HELP = "Node id, such as 2 or n2, or 'leader', 'follower' or 'last'.";

    /** The node with this id. */
    record Id(NodeId id) implements NodeName {
        @Override
        public String toString() {
            return id.value();
        }
    }

    /** The node that has this role when the command runs. */
    enum Role implements NodeName {
        LEADER("the node that leads now"),
        FOLLOWER("a running follower that the leader hears"),
        LAST("the node that this shell has last killed, paused or isolated");

        private final String meaning;

        Role(String meaning) {
            this.meaning = meaning;
        }

        /** Returns which node it is, for completion. */
        public String meaning() {
            return meaning;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Parses {@code n2}, {@code 2} or a role.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    static NodeName parse(String word) {
        try {
            return new Id(NodeId.parse(word));
        } catch (IllegalArgumentException noId) {
            return Arrays.stream(Role.values())
                    .filter(role -> role.toString().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'" + word + "' is not a node id or a role; write 2 or n2, or leader, follower or last"));
        }
    }
}
