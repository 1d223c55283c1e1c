package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;

/** Whether members of a group come and go, and how this one comes into it. */
public sealed interface Growth {

    /** The members are known from the start, and stay. */
    record None() implements Growth {}

    /** This is the first member; others will ask it, or each other, to be let in. */
    record Founds() implements Growth {}

    /**
     * This process joins a group that runs.
     *
     * @param contact any member of it
     * @param self    where others will reach this one
     */
    record Joins(InetSocketAddress contact, InetSocketAddress self) implements Growth {}
}
