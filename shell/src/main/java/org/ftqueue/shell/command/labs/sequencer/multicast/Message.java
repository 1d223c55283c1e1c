package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The bytes of a message: when it was sent (nanoseconds, u64), by whom (u32), its place among the sender's (u32), and zeros. */
final class Message {
    static final int MIN_BYTES = 16;

    /** In the place of a sequence: the sender sends no more before it was delivered as many of these as there are members. */
    private static final int MARK = -1;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int ID_OFFSET = 8;

    private Message() {}

    /** @param sentNanos 0 where nobody wants to know */
    static byte[] of(int bytes, long sentNanos, int sender, int sequence) {
        byte[] message = new byte[bytes];
        LONG.set(message, 0, sentNanos);
        LONG.set(message, ID_OFFSET, (long) sender << 32 | sequence & 0xFFFF_FFFFL);
        return message;
    }

    static byte[] mark(int bytes, int sender) {
        return of(bytes, 0, sender, MARK);
    }

    static long sentNanos(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset);
    }

    /** Sender and sequence. */
    static long id(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset + ID_OFFSET);
    }

    static int sender(long id) {
        return (int) (id >>> 32);
    }

    static boolean isMark(long id) {
        return (int) id == MARK;
    }
}
