package org.ftqueue.it.monitoring;

import org.ftqueue.env.SocketTable;

/** Until it is closed, the nodes that start in this JVM follow the rules of a system without socket tables, such as macOS. */
final class NoSocketTables implements AutoCloseable {
    NoSocketTables() {
        System.setProperty(SocketTable.PROPERTY, "off");
    }

    @Override
    public void close() {
        System.clearProperty(SocketTable.PROPERTY);
    }
}
