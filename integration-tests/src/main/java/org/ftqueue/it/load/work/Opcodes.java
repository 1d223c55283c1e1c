package org.ftqueue.it.load.work;

import java.util.SplittableRandom;

/** Which operations a work load may send. */
public enum Opcodes {
    /** Only those that FTQueue 0.2.0 and a cluster at level 2 accept. */
    OF_LEVEL_2,
    /** Also those of level 3. Where an operation has an old and a new opcode, each is sent half of the time. */
    ALL;

    /** Chooses whether the next operation that has an old and a new opcode is sent with the new one. */
    boolean nextIsNew(SplittableRandom random) {
        return this == ALL && random.nextBoolean();
    }
}
