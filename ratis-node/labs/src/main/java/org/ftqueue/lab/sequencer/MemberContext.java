package org.ftqueue.lab.sequencer;

import java.util.concurrent.Executor;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;

/**
 * What a member is given by its process.
 *
 * @param clock      the same as that of its socket
 * @param randomness for ids that must be unique, and for spreading repairs
 * @param background runs what takes a while, one after the other
 * @param log        what people read
 * @param end        told if the member ends by itself
 * @param version    of this build
 * @param instruments watch the member, or experiment with it
 */
public record MemberContext(
        Clock clock,
        Randomness randomness,
        Executor background,
        GroupLog log,
        MemberEnd end,
        String version,
        Instruments instruments) {

    /** For a member without instruments. */
    public MemberContext(
            Clock clock, Randomness randomness, Executor background, GroupLog log, MemberEnd end, String version) {
        this(clock, randomness, background, log, end, version, Instruments.NONE);
    }
}
