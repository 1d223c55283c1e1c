package org.ftqueue.lab.causal.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A log's file as it is; a test overrides what its disk does otherwise. */
public class ForwardingLogFile implements LogFile {
    private final LogFile file;

    public ForwardingLogFile(LogFile file) {
        this.file = file;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        file.write(bytes);
    }

    @Override
    public void force() throws IOException {
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
