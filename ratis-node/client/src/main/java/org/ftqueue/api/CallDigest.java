package org.ftqueue.api;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The 128 bits by which a job recognises a call of {@link JobCommand.RememberedPush}. The cluster only compares them. */
public record CallDigest(long high, long low) {
    /**
     * Returns the first half of the SHA-256 of the occurrence, as four bytes, and the call.
     *
     * @param call the same bytes for equal calls
     * @param occurrence 1 for the first of a run's equal calls, 2 for the second, and so on
     */
    public static CallDigest of(byte[] call, int occurrence) {
        if (occurrence < 1) {
            throw new IllegalArgumentException("the occurrence of a call is at least 1, not " + occurrence);
        }
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            hash.update(ByteBuffer.allocate(Integer.BYTES).putInt(occurrence).array());
            ByteBuffer sum = ByteBuffer.wrap(hash.digest(call));
            return new CallDigest(sum.getLong(), sum.getLong());
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("every Java has SHA-256", impossible);
        }
    }

    /** Returns 32 hexadecimal digits. */
    @Override
    public String toString() {
        return "%016x%016x".formatted(high, low);
    }
}
