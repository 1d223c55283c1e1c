package org.ftqueue.env;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Reads what a {@link BlockWriter} wrote; says at which bytes of the file damage is before anybody sees it. */
public final class BlockReader extends InputStream {
    private final DataInputStream in;
    private final byte[] block = new byte[Integer.BYTES + BlockWriter.BLOCK_BYTES];
    private final CRC32C crc = new CRC32C();
    private long fileOffset;
    private long left;
    private int at;
    private int end;

    /**
     * @param fileOffset where the first block begins
     * @param bytes      how many there are without the CRC32Cs
     */
    public BlockReader(DataInputStream in, long fileOffset, long bytes) {
        this.in = in;
        this.fileOffset = fileOffset;
        this.left = bytes;
    }

    /** Reads a file that holds nothing but blocks. */
    public static BlockReader of(Path file) throws IOException {
        long blockBytes = Integer.BYTES + BlockWriter.BLOCK_BYTES;
        long fileBytes = Files.size(file);
        long blocks = (fileBytes + blockBytes - 1) / blockBytes;
        DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BlockWriter.BLOCK_BYTES));
        return new BlockReader(in, 0, Math.max(0, fileBytes - blocks * Integer.BYTES));
    }

    /** Where the next block begins, or the one that is damaged. */
    public long position() {
        return fileOffset;
    }

    @Override
    public int read() throws IOException {
        return at < end || readBlock() ? block[at++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (at == end && !readBlock()) {
            return -1;
        }
        int some = Math.min(count, end - at);
        System.arraycopy(block, at, target, offset, some);
        at += some;
        return some;
    }

    private boolean readBlock() throws IOException {
        if (left == 0) {
            return false;
        }
        int length = (int) Math.min(left, BlockWriter.BLOCK_BYTES);
        int there = in.readNBytes(block, 0, Integer.BYTES + length);
        if (there < Integer.BYTES + length) {
            throw new IOException("is cut off at byte " + (fileOffset + there));
        }
        crc.reset();
        crc.update(block, Integer.BYTES, length);
        if ((int) crc.getValue() != ByteBuffer.wrap(block).getInt()) {
            throw new IOException("is damaged between bytes " + fileOffset + " and " + (fileOffset + there));
        }
        fileOffset += there;
        left -= length;
        at = Integer.BYTES;
        end = there;
        return true;
    }

    /** @throws IOException if something stands behind the last block, or not all was read */
    public void expectEnd() throws IOException {
        if (at < end || left > 0) {
            throw new IOException("holds more than one state");
        }
        if (in.read() >= 0) {
            throw new IOException("has extra bytes after its end, at byte " + fileOffset);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
