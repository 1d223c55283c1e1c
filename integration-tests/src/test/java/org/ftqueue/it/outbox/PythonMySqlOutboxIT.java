package org.ftqueue.it.outbox;

import org.ftqueue.outbox.relay.TestedRelay;
import org.junit.jupiter.api.Tag;

/** Python's relay on MariaDB. */
@Tag("hunt")
class PythonMySqlOutboxIT extends MySqlOutboxIT {
    @Override
    protected TestedRelay.Language language() {
        return PythonRelays.withDriversOfDjango();
    }
}
