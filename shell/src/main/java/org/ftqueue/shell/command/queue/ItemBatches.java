package org.ftqueue.shell.command.queue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.text.TextLines;

/** Items cut into batches that one push carries. For a file, the cuts depend on its content alone. */
abstract class ItemBatches implements AutoCloseable {
    private byte[] held;
    private long items;
    private long maxBytes = QueueCommand.MAX_BATCH_BYTES;
    private int bytesAroundItem;
    private long left = Long.MAX_VALUE;
    private boolean holdsBack;
    private boolean skipsEmpty;
    private long lastLine;
    private Optional<String> examined = Optional.empty();
    private Optional<Failure> refusal = Optional.empty();

    /** Null at the end. */
    abstract byte[] nextItem() throws IOException;

    /** Whether the next item can be had without waiting for whoever writes it. */
    abstract boolean ready() throws IOException;

    @Override
    public void close() throws IOException {}

    /**
     * Makes batches so small that they fit elsewhere too.
     *
     * @param bytes       most bytes of a batch
     * @param aroundItem  how many of them each item takes beside its own
     */
    final void limit(long bytes, int aroundItem) {
        maxBytes = bytes;
        bytesAroundItem = aroundItem;
    }

    /** There are no more than so many further items. */
    final void end(long items) {
        left = items;
    }

    /** Batches are as full as can be, so that the first one is what it was when it was pushed under its request id. */
    final void holdBack() {
        holdsBack = true;
    }

    /** Leaves out lines that are empty or have only white space. They still count as lines. */
    final void skipEmpty() {
        skipsEmpty = true;
    }

    /**
     * Makes {@link #next} refuse {@link SuspectLines}. The lines before such a line still come as a batch, unless batches are held back.
     *
     * @param source the file as messages name it
     */
    final void examine(String source) {
        examined = Optional.of(source);
    }

    /** The number of the line that the last batch ended with, from 1. */
    final long lastLine() {
        return lastLine;
    }

    /** The next batch, empty at the end. What a slow writer wrote is not held back for a full batch, unless that is asked for. */
    final List<byte[]> next() throws IOException {
        List<byte[]> batch = new ArrayList<>();
        long bytes = 0;
        while (refusal.isEmpty()
                && batch.size() < QueueCommand.MAX_BATCH
                && (held != null || left > 0 && (batch.isEmpty() || holdsBack || ready()))) {
            byte[] item = held != null ? held : checkedItem();
            held = null;
            if (item == null) {
                break;
            }
            if (skipsEmpty && SuspectLines.isEmpty(item)) {
                continue;
            }
            refusal = examined.flatMap(source -> SuspectLines.mistake(item, items)
                    .map(mistake -> Failure.usage(source + ", line " + items + ": " + mistake)));
            if (refusal.isPresent()) {
                break;
            }
            long itemBytes = (long) item.length + bytesAroundItem;
            // An item that is too large alone goes alone, to be refused for what it is.
            if (bytes + itemBytes > maxBytes && !batch.isEmpty()) {
                held = item;
                break;
            }
            bytes += itemBytes;
            batch.add(item);
            lastLine = items;
        }
        if (refusal.isPresent() && (batch.isEmpty() || holdsBack)) {
            throw refusal.get();
        }
        return batch;
    }

    final void skip(long count) throws IOException {
        for (long i = 0; i < count; i++) {
            if (checkedItem() == null) {
                throw Failure.usage("there are only " + i + " lines");
            }
        }
    }

    private byte[] checkedItem() throws IOException {
        if (left == 0) {
            return null;
        }
        left--;
        byte[] item = nextItem();
        items++;
        if (item != null && item.length > Item.MAX_BYTES) {
            throw Failure.usage(
                    "item " + items + " is longer than " + Item.MAX_BYTES + " bytes, the most that an item may have");
        }
        return item;
    }

    static ItemBatches of(List<byte[]> all) {
        Iterator<byte[]> rest = all.iterator();
        return new ItemBatches() {
            @Override
            byte[] nextItem() {
                return rest.hasNext() ? rest.next() : null;
            }

            @Override
            boolean ready() {
                return rest.hasNext();
            }
        };
    }

    /** One item a line, as a person sees it. */
    static ItemBatches ofText(TextLines lines) {
        return new ItemBatches() {
            @Override
            byte[] nextItem() throws IOException {
                return lines.nextBytes();
            }

            @Override
            boolean ready() throws IOException {
                return lines.ready();
            }

            @Override
            public void close() throws IOException {
                lines.close();
            }
        };
    }

    /**
     * One item between two line feeds, whatever its bytes are.
     *
     * @param in buffered; the last item may have no line feed behind it
     */
    static ItemBatches ofBytes(InputStream in) {
        return new ItemBatches() {
            @Override
            byte[] nextItem() throws IOException {
                ByteArrayOutputStream line = new ByteArrayOutputStream();
                int next = in.read();
                if (next < 0) {
                    return null;
                }
                // One byte more than allowed is enough to be refused.
                while (next >= 0 && next != '\n' && line.size() <= Item.MAX_BYTES) {
                    line.write(next);
                    next = in.read();
                }
                return line.toByteArray();
            }

            @Override
            boolean ready() throws IOException {
                return in.available() > 0;
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }
}
