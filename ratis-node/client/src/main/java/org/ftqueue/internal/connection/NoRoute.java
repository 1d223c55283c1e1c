package org.ftqueue.internal.connection;

import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.ClientFrame;

/** Leads to no node. */
record NoRoute(NodeAddress address) implements Route {
    @Override
    public void open() {}

    @Override
    public boolean isReady() {
        return false;
    }

    @Override
    public void send(ClientFrame frame) {}

    @Override
    public void flush() {}

    @Override
    public void leave(String why) {}

    @Override
    public void close() {}
}
