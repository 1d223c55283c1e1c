package org.ftqueue.lab.sequencer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.ftqueue.internal.env.Randomness;

/**
 * Who a member is, and what it believes of its group.
 *
 * @param group         name
 * @param members       how many there are
 * @param self          id of this one
 * @param configuration {@link #digestOf} what all members must have alike
 * @param incarnation   random, drawn when this process started; not 0
 */
record GroupIdentity(String group, int members, int self, long configuration, long incarnation) {

    /** A new process of this member. */
    static GroupIdentity of(GroupSettings group, Randomness randomness) {
        long incarnation;
        do {
            incarnation = randomness.bits64();
        } while (incarnation == 0);
        return new GroupIdentity(
                group.name(), group.members().size(), group.self(), digestOf(group.configuration()), incarnation);
    }

    /** 64 bits of the text's SHA-256. */
    static long digestOf(String agreed) {
        return ByteBuffer.wrap(sha256().digest(agreed.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** Tells one life of the group from every other: another process anywhere makes another epoch. Never 0. */
    long epoch(List<Long> incarnations) {
        MessageDigest digest = sha256();
        digest.update(group.getBytes(StandardCharsets.UTF_8));
        ByteBuffer numbers = ByteBuffer.allocate(Long.BYTES * (1 + incarnations.size()));
        numbers.putLong(configuration);
        incarnations.forEach(numbers::putLong);
        long epoch = ByteBuffer.wrap(digest.digest(numbers.array())).getLong();
        return epoch == 0 ? 1 : epoch;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
