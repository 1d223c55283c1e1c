package org.ftqueue.it.outbox;

import org.ftqueue.outbox.relay.TestedRelay;
import org.junit.jupiter.api.Tag;

/** Python's relay while a primary shows commits that its synchronous standby lacks. */
@Tag("hunt")
class PythonOutboxFailoverIT extends OutboxFailoverIT {
    @Override
    TestedRelay.Language language() {
        return PythonRelays.withOtherDrivers();
    }
}
