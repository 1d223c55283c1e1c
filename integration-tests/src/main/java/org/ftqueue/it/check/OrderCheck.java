package org.ftqueue.it.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Position;

/**
 * Whether the positions can be the order in which things happened. No two operations stand at one position; an
 * operation that had returned before another was invoked stands before it; the commands of one client stand in the
 * order in which it gave them.
 */
public final class OrderCheck {
    /**
     * The deadline of the clients. Beyond it a command's outcome is unknown, and the library lets later commands pass; the history has
     * the outcome that was asked for afterwards.
     */
    public static final Duration DEADLINE = Duration.ofSeconds(30);

    private OrderCheck() {}

    /** @param inOrder the answered events by position */
    public static List<String> violations(List<? extends ClientEvent> inOrder) {
        List<String> violations = new ArrayList<>();
        Map<Integer, ClientEvent> lastCommandOf = new HashMap<>();
        ClientEvent before = null;
        ClientEvent latestInvoked = null;
        for (ClientEvent event : inOrder) {
            Position position = event.answer().position();
            if (before != null && before.answer().position().equals(position)) {
                violations.add("one position for two operations: " + before + " and " + event);
            }
            if (latestInvoked != null && event.answer().returned() < latestInvoked.invoked()) {
                violations.add("real time: " + event + " had returned before " + latestInvoked
                        + " was invoked, but has the larger position");
            }
            if (event.isCommand()) {
                ClientEvent earlier = lastCommandOf.put(event.client(), event);
                if (earlier != null
                        && earlier.id() > event.id()
                        && earlier.answer().returned() - event.invoked() < DEADLINE.toNanos()) {
                    violations.add("client order: " + event + " was sent before " + earlier
                            + " in one session, but has the larger position");
                }
            }
            if (latestInvoked == null || event.invoked() > latestInvoked.invoked()) {
                latestInvoked = event;
            }
            before = event;
        }
        return violations;
    }
}
