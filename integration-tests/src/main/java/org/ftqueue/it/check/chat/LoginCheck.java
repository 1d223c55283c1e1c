package org.ftqueue.it.check.chat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Position;

/** A login ends when its account logs in again, and nothing happens in its name afterwards; nor before it begins. */
final class LoginCheck {
    private LoginCheck() {}

    static List<String> violations(ChatHistory history) {
        List<String> violations = new ArrayList<>();
        Map<Long, Position> current = new HashMap<>();
        for (ChatEvent event : history.inOrderOfPosition()) {
            if (!event.isApplied()) {
                continue;
            }
            long account = event.operation().account();
            if (!(event.operation() instanceof ChatOperation.OfLogin operation)) {
                current.put(account, event.answer().position());
            } else if (!operation.login().at().equals(current.get(account))) {
                violations.add("fenced: " + event + " was applied, but the login of the account was that at "
                        + current.get(account));
            }
        }
        return violations;
    }
}
