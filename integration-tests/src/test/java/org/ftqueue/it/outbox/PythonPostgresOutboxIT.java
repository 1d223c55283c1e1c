package org.ftqueue.it.outbox;

import org.ftqueue.outbox.TestedRelay;

/** Python's relay on PostgreSQL. */
class PythonPostgresOutboxIT extends PostgresOutboxIT {
    @Override
    protected TestedRelay.Language language() {
        return PythonRelays.withDriversOfDjango();
    }
}
