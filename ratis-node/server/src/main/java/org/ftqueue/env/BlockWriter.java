package org.ftqueue.env;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Puts a CRC32C before each {@link #BLOCK_BYTES} of a stream, so that damage has a place. {@link #finish} ends it. */
public final class BlockWriter extends FilterOutputStream {
    public static final int BLOCK_BYTES = 1 << 16;

    private final byte[] block = new byte[BLOCK_BYTES];
    private final CRC32C crc = new CRC32C();
    private int filled;

    public BlockWriter(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        int written = 0;
        while (written < count) {
            int some = Math.min(count - written, BLOCK_BYTES - filled);
            System.arraycopy(bytes, offset + written, block, filled, some);
            filled += some;
            written += some;
            if (filled == BLOCK_BYTES) {
                writeBlock();
            }
        }
    }

    private void writeBlock() throws IOException {
        crc.reset();
        crc.update(block, 0, filled);
        out.write(
                ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
        out.write(block, 0, filled);
        filled = 0;
    }

    /** Writes the last block, which is shorter than others. Nothing may follow. */
    public void finish() throws IOException {
        if (filled > 0) {
            writeBlock();
        }
        out.flush();
    }
}
