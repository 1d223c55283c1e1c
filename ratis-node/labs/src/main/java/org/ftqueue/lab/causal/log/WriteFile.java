package org.ftqueue.lab.causal.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.wire.WriteCodec;

/** Writes in a file that is appended to and never rewritten, so that it grows as long as the run goes on. One thread. */
final class WriteFile implements Closeable {
    private static final int KEEP_BYTES = 1 << 20;

    private final LogFile file;
    private final long id;
    private final List<Write> writes;
    private final WireWriter unwritten = new WireWriter(1 << 12);

    private WriteFile(LogFile file, LogReader.Content content) {
        this.file = file;
        this.id = content.log();
        this.writes = List.copyOf(content.writes());
    }

    /** Opens it, made if it is not there. What a crash left half written is cut off, and said. */
    static WriteFile open(Path file, LogOwner owner, Consumer<String> lines, UnaryOperator<LogFile> disk)
            throws IOException, LogException {
        if (!Files.exists(file)) {
            DurableFiles.replace(
                    file.resolveSibling(file.getFileName() + ".new"),
                    file,
                    out -> out.write(owner.header(Randomness.system().bits64())));
        }
        LogReader.Content content = LogReader.read(file, owner);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        if (content.end() < content.bytes()) {
            lines.accept("cuts " + (content.bytes() - content.end()) + " bytes off the end of " + file + ", at byte "
                    + content.end() + ": a crash interrupted this write before it was acknowledged");
            channel.truncate(content.end());
        }
        channel.position(content.end());
        LogFile log = disk.apply(LogFile.of(channel));
        // A process that was killed may have written what it had no time to force, and others are told of all that is
        // here.
        log.force();
        return new WriteFile(log, content);
    }

    /** Drawn when the file was made. */
    long id() {
        return id;
    }

    /** Those that were there when it was opened. */
    List<Write> writes() {
        return writes;
    }

    void append(Write write) {
        int mark = unwritten.length();
        unwritten.raw(new byte[LogReader.RECORD_HEADER_BYTES]);
        WriteCodec.encode(unwritten, write);
        int from = mark + LogReader.RECORD_HEADER_BYTES;
        int length = unwritten.length() - from;
        unwritten.patch32(mark, length);
        unwritten.patch32(mark + 4, ~length);
        unwritten.patch32(mark + 8, unwritten.crcFrom(from));
    }

    void force() throws IOException {
        if (unwritten.length() > 0) {
            file.write(ByteBuffer.wrap(unwritten.array(), 0, unwritten.length()));
            file.force();
            unwritten.reset(KEEP_BYTES);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
