package org.ftqueue.it.outbox;

import org.ftqueue.outbox.relay.TestedRelay;
import org.junit.jupiter.api.Tag;

/** Python's relay on PostgreSQL. */
@Tag("release")
class PythonPostgresOutboxIT extends PostgresOutboxIT {
    @Override
    protected TestedRelay.Language language() {
        return PythonRelays.withDriversOfDjango();
    }
}
