package org.ftqueue.lab.causal;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What a data centre says in its event log. */
public sealed interface ReplicaEvent {
    double NANOS_PER_SECOND = 1e9;

    /** Of a value. */
    int MOST_CHARACTERS = 200;

    /** The line, without a date and without an end. */
    String text();

    record ClientConnected(String client, String address) implements ReplicaEvent {
        @Override
        public String text() {
            return "client " + client + " connected from " + address;
        }
    }

    record ServerConnected(int server, String address) implements ReplicaEvent {
        @Override
        public String text() {
            return "server " + server + " connected from " + address;
        }
    }

    /** The link from that server is up. */
    record Accepting(int server) implements ReplicaEvent {
        @Override
        public String text() {
            return "accepting requests from server " + server;
        }
    }

    record ReceivedFromServer(Write write) implements ReplicaEvent {
        @Override
        public String text() {
            return "received from server %d at time %d: %s"
                    .formatted(write.origin(), write.version().time(), spoken(write));
        }
    }

    record ReceivedFromClient(String client, Write write) implements ReplicaEvent {
        @Override
        public String text() {
            return "received directly from client %s at time %d: %s"
                    .formatted(client, write.version().time(), spoken(write));
        }
    }

    /** A put whose prerequisite has no value here. */
    record Waits(String client, Write asked, List<Need> needs) implements ReplicaEvent {
        public Waits {
            needs = List.copyOf(needs);
        }

        @Override
        public String text() {
            return "received directly from client " + client + ": " + spoken(asked) + "; stalled, it waits for "
                    + listed(needs);
        }
    }

    /** The prerequisite of a put has come, and the put is a write now. */
    record Made(String client, Write write, long waitedNanos) implements ReplicaEvent {
        @Override
        public String text() {
            return String.format(
                    Locale.ROOT,
                    "released %s of client %s after %.1f seconds",
                    write,
                    client,
                    waitedNanos / NANOS_PER_SECOND);
        }
    }

    /** A client asked for a write again that it has made. */
    record Repeated(String client, Write write) implements ReplicaEvent {
        @Override
        public String text() {
            return "retry by client " + client + ": " + write + " is already written";
        }
    }

    record Stalled(Write write, List<Need> needs) implements ReplicaEvent {
        public Stalled {
            needs = List.copyOf(needs);
        }

        @Override
        public String text() {
            return "stalled " + write + ": waits for " + listed(needs);
        }
    }

    record Released(Write write, long stalledNanos) implements ReplicaEvent {
        @Override
        public String text() {
            return String.format(Locale.ROOT, "released %s after %.1f seconds", write, stalledNanos / NANOS_PER_SECOND);
        }
    }

    record Shown(Write write, boolean wins) implements ReplicaEvent {
        @Override
        public String text() {
            return "applied " + write + (wins ? "" : ", which a later write had replaced already");
        }
    }

    private static String listed(List<Need> needs) {
        return needs.stream().map(Need::toString).collect(Collectors.joining(", "));
    }

    private static String spoken(Write write) {
        String value = write.value();
        int end = Math.min(value.length(), MOST_CHARACTERS);
        boolean halvesCharacter = end < value.length() && Character.isHighSurrogate(value.charAt(end - 1));
        // What could move a terminal's cursor: the controls of ASCII, and those above it.
        String line = value.substring(0, halvesCharacter ? end - 1 : end).replaceAll("\\p{Cc}", " ");
        return write.key() + " \"" + line + (value.length() > MOST_CHARACTERS ? "..." : "") + "\"";
    }
}
