package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;

/**
 * What relays have said of the database whose checkpoint a queue holds.
 *
 * @param name empty for a queue of jobs, and until a relay has named its database
 */
public record RelayedDatabase(Optional<Label> name, boolean inMemory) {
    public static final RelayedDatabase NONE = new RelayedDatabase(Optional.empty(), false);

    /** This record, and the objects around the bytes of its name. */
    private static final long OBJECT_BYTES = 24 + 3 * HeapSize.WRAPPER;

    long heldBytes() {
        return name.isEmpty() ? 0 : OBJECT_BYTES + 2 * HeapSize.bytes(name.get().utf8().length);
    }

    /** Writes it to a snapshot. */
    public void writeTo(DataOutputStream out) throws IOException {
        SnapshotFormat.writeBytes(out, name.map(Label::utf8).orElse(new byte[0]));
        out.writeBoolean(inMemory);
    }

    /** Reads what {@link #writeTo} has written. */
    public static RelayedDatabase read(DataInputStream in) throws IOException {
        byte[] name = SnapshotFormat.readBytes(in, "name of a database", Label.MAX_BYTES);
        return new RelayedDatabase(
                name.length == 0 ? Optional.empty() : Optional.of(Label.ofUtf8(name)), in.readBoolean());
    }
}
