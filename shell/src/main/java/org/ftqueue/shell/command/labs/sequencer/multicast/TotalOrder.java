package org.ftqueue.shell.command.labs.sequencer.multicast;

/** A group of processes, as one of them sees it: what any sends is delivered to all, in one order. */
public interface TotalOrder {

    /** Sends to all members, this one included. Blocks while too much is on its way. One thread at a time. */
    void multicast(byte[] message) throws Exception;

    /** Hears what is delivered. One thread at a time; must not block. */
    interface Listener {
        /** @param bytes hold the message from {@code offset} on; valid during the call */
        void delivered(byte[] bytes, int offset);
    }

    /** How a process becomes a member. */
    interface Join {
        /** Returns when all members are there. */
        TotalOrder join(MulticastPlan plan, Place place, Listener listener) throws Exception;
    }
}
