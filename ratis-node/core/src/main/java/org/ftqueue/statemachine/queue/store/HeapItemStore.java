package org.ftqueue.statemachine.queue.store;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.IntConsumer;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.ItemLog;
import org.ftqueue.statemachine.machine.SnapshotFormat;

/** Keeps bodies in the heap: those of a list packed in an {@link ItemLog}, the others in an array each. */
public final class HeapItemStore implements ItemStore {
    private static final int LONGEST_INT_BYTES = "-2147483648".length();
    private static final int MAX_STORED_BYTES = Item.MAX_BYTES + Attributes.MAX_STORED_BYTES;
    private static final int SLICE_OBJECT_BYTES = 24;
    private static final ItemLog.Slicer<Body> SLICES = Slice::new;

    /** Part of an array that never changes. */
    private record Slice(byte[] array, int offset, int length) implements Body {
        Slice(byte[] array) {
            this(array, 0, array.length);
        }

        @Override
        public boolean isInt() {
            return length <= LONGEST_INT_BYTES && Item.asInt(bytes()).isPresent();
        }

        @Override
        public Body after(int bytes) {
            return bytes == 0 ? this : new Slice(array, offset + bytes, length - bytes);
        }

        @Override
        public Body before(int bytes) {
            return new Slice(array, offset, bytes);
        }

        @Override
        public Body retained() {
            return length == array.length ? this : new Slice(bytes());
        }

        @Override
        public long heldBytes() {
            return SLICE_OBJECT_BYTES + HeapSize.bytes(length);
        }

        byte[] bytes() {
            return length == array.length ? array : Arrays.copyOfRange(array, offset, offset + length);
        }
    }

    private record Packed(ItemLog log) implements BodyList {
        @Override
        public long size() {
            return log.size();
        }

        @Override
        public long bytes() {
            return log.bytes();
        }

        @Override
        public long heldBytes() {
            return HeapSize.WRAPPER + log.heldBytes();
        }

        @Override
        public void add(byte[] bytes) {
            log.push(bytes);
        }

        @Override
        public void add(Body body) {
            Slice slice = (Slice) body;
            log.push(slice.array(), slice.offset(), slice.length());
        }

        @Override
        public Body first() {
            return log.first(SLICES);
        }

        @Override
        public Body removeFirst() {
            return log.pop(SLICES);
        }

        @Override
        public Iterator<Body> from(long index) {
            ItemLog.Cursor cursor = log.cursorAt(index);
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return cursor.hasNext();
                }

                @Override
                public Body next() {
                    return cursor.next(SLICES);
                }
            };
        }

        @Override
        public BodyList copy() {
            return new Packed(log.copy());
        }

        @Override
        public void forgetCopy() {
            log.forgetCopy();
        }

        @Override
        public void forEachLength(IntConsumer lengths) {
            for (ItemLog.Cursor cursor = log.cursor(); cursor.hasNext(); ) {
                lengths.accept(cursor.skip());
            }
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            log.writeTo(out);
        }
    }

    @Override
    public Body add(byte[] bytes) {
        return new Slice(bytes);
    }

    @Override
    public Body view(byte[] array, int offset, int length) {
        return new Slice(array, offset, length);
    }

    @Override
    public int offsetOf(Body body) {
        return ((Slice) body).offset();
    }

    @Override
    public byte[] bytesOf(Body body) {
        return ((Slice) body).bytes();
    }

    @Override
    public BodyList newList() {
        return new Packed(new ItemLog());
    }

    @Override
    public int length(Body body) {
        return body.length();
    }

    @Override
    public void copy(Body body, byte[] target, int offset) {
        Slice slice = (Slice) body;
        System.arraycopy(slice.array(), slice.offset(), target, offset, slice.length());
    }

    @Override
    public void write(DataOutputStream out, Body body) throws IOException {
        SnapshotFormat.writeBytes(out, ((Slice) body).bytes());
    }

    @Override
    public Body read(DataInputStream in) throws IOException {
        return new Slice(SnapshotFormat.readBytes(in, "item", MAX_STORED_BYTES));
    }

    @Override
    public BodyList readList(DataInputStream in) throws IOException {
        return new Packed(ItemLog.read(in, MAX_STORED_BYTES));
    }
}
