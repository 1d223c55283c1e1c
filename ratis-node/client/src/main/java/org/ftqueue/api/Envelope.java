package org.ftqueue.api;

import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.ftqueue.internal.cluster.Level;

/**
 * One client request on its way into the total order. Everything a replica needs to decide it is inside: nothing is
 * looked up outside the log when it is applied. Its place there, the index of its entry and its ordinal in that, is its {@link Position}.
 *
 * @param kind                what is asked of the session table
 * @param machine             which state machine reads {@code command}
 * @param session             the session, {@link SessionId#NONE} for kinds that belong to none
 * @param number              number of a {@link Kind#COMMAND} in its session, from 1; 0 for other kinds
 * @param acknowledgedThrough the client has every answer up to this number, so they may be forgotten
 * @param fingerprint         {@link #fingerprintOf} the bytes that the client itself sent, before a node added to them
 * @param command             what the machine is to do; not copied, must not be changed afterwards
 * @param caller              who asks for it; in log entries only while access control is on, and for its commands
 */
public record Envelope(
        Kind kind,
        Machine machine,
        SessionId session,
        long number,
        long acknowledgedThrough,
        long fingerprint,
        byte[] command,
        Optional<Identity> caller) {

    /** Longest command in bytes: the largest batch of items, a length before each, and what goes around them. */
    public static final int MAX_COMMAND_BYTES =
            QueueCommand.MAX_BATCH_BYTES + QueueCommand.MAX_BATCH * Integer.BYTES + 1024;

    /** The same in a sequencer group, where an envelope must fit one frame. */
    public static final int MAX_GROUP_COMMAND_BYTES = 59_000;

    private static final byte[] EMPTY = new byte[0];

    /** What is asked of the session table. The code stands in log entries and must never change. */
    public enum Kind {
        /** Opens a session; its id is the position of this envelope. */
        OPEN(1),
        /** Forgets a session. */
        CLOSE(2),
        /** A numbered request: executed once, its answer remembered until acknowledged. */
        COMMAND(3),
        /** A strict read: ordered like a command, changes nothing, carries no number, is not remembered. */
        READ(4),
        /** Keeps a session alive. */
        KEEP_ALIVE(5),
        /** The first entry of a cluster: its id and first limits. */
        FOUND(6),
        /** Every replica computes its digests at this position. */
        DIGEST(7),
        /** From here on the cluster is at a higher {@link Level}: all its nodes know newer commands and formats. */
        RAISE_LEVEL(8),
        /** Moves items between the heap and the disk of every replica. From level 3 on. */
        BACKLOG(9),
        /** Runs a schedule for one due time, or lets it follow a clock that was set back. From level 3 on. */
        SCHEDULE(10),
        /** Notes the certificates of a node, or revokes them. From level 9 on. */
        CERTIFICATES(11);

        private static final Kind[] BY_CODE = {
            null, OPEN, CLOSE, COMMAND, READ, KEEP_ALIVE, FOUND, DIGEST, RAISE_LEVEL, BACKLOG, SCHEDULE, CERTIFICATES
        };

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        /** Returns whether only the node that leads may order it, and by itself. */
        public boolean isOfLeader() {
            return this == FOUND || this == RAISE_LEVEL || this == BACKLOG || this == SCHEDULE || this == CERTIFICATES;
        }

        public static Optional<Kind> ofCode(int code) {
            return code > 0 && code < BY_CODE.length ? Optional.of(BY_CODE[code]) : Optional.empty();
        }
    }

    public Envelope {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(machine, "machine");
        Objects.requireNonNull(session, "session");
        Objects.requireNonNull(caller, "caller");
        if ((kind == Kind.COMMAND) != (number > 0)) {
            throw new IllegalArgumentException("a " + kind + " cannot carry the number " + number);
        }
        if (acknowledgedThrough < 0 || acknowledgedThrough >= Math.max(1, number)) {
            throw new IllegalArgumentException(
                    "request " + number + " cannot acknowledge answers through " + acknowledgedThrough);
        }
        if (command.length > MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException(
                    "a command of " + command.length + " bytes is longer than the limit of " + MAX_COMMAND_BYTES);
        }
    }

    public Envelope(
            Kind kind,
            Machine machine,
            SessionId session,
            long number,
            long acknowledgedThrough,
            long fingerprint,
            byte[] command) {
        this(kind, machine, session, number, acknowledgedThrough, fingerprint, command, Optional.empty());
    }

    /** The same request, asked for by this caller. */
    public Envelope by(Optional<Identity> known) {
        return known.equals(caller)
                ? this
                : new Envelope(kind, machine, session, number, acknowledgedThrough, fingerprint, command, known);
    }

    public static Envelope open() {
        return new Envelope(Kind.OPEN, Machine.QUEUE, SessionId.NONE, 0, 0, 0, EMPTY);
    }

    public static Envelope close(SessionId session) {
        return new Envelope(Kind.CLOSE, Machine.QUEUE, session, 0, 0, 0, EMPTY);
    }

    public static Envelope keepAlive(SessionId session) {
        return new Envelope(Kind.KEEP_ALIVE, Machine.QUEUE, session, 0, 0, 0, EMPTY);
    }

    public static Envelope command(Machine machine, RequestId id, long acknowledgedThrough, byte[] command) {
        return new Envelope(
                Kind.COMMAND, machine, id.session(), id.number(), acknowledgedThrough, fingerprintOf(command), command);
    }

    public static Envelope read(Machine machine, byte[] query) {
        return new Envelope(Kind.READ, machine, SessionId.NONE, 0, 0, 0, query);
    }

    /**
     * @param founding the cluster id and the first limits, as {@code org.ftqueue.wire.Founding} writes them
     */
    public static Envelope found(byte[] founding) {
        return new Envelope(Kind.FOUND, Machine.QUEUE, SessionId.NONE, 0, 0, 0, founding);
    }

    /** @param level as {@code org.ftqueue.internal.wire.LevelCodec} writes it */
    public static Envelope raiseLevel(byte[] level) {
        return new Envelope(Kind.RAISE_LEVEL, Machine.QUEUE, SessionId.NONE, 0, 0, 0, level);
    }

    /** @param command as the leader's own state has written it */
    public static Envelope backlog(byte[] command) {
        return new Envelope(Kind.BACKLOG, Machine.QUEUE, SessionId.NONE, 0, 0, 0, command);
    }

    /** Returns the envelope of a step that the leader has planned for a schedule. */
    public static Envelope schedule(byte[] step) {
        return new Envelope(Kind.SCHEDULE, Machine.QUEUE, SessionId.NONE, 0, 0, 0, step);
    }

    /** Returns the envelope of the leader's note about the certificates of a node. */
    public static Envelope certificates(byte[] note) {
        return new Envelope(Kind.CERTIFICATES, Machine.QUEUE, SessionId.NONE, 0, 0, 0, note);
    }

    public static Envelope digest() {
        return new Envelope(Kind.DIGEST, Machine.QUEUE, SessionId.NONE, 0, 0, 0, EMPTY);
    }

    /** Length in the high half, CRC32C in the low half: tells a repeated request from another one under its number. */
    public static long fingerprintOf(byte[] clientBytes) {
        CRC32C crc = new CRC32C();
        crc.update(clientBytes, 0, clientBytes.length);
        return (long) clientBytes.length << 32 | crc.getValue();
    }

    @Override
    public String toString() {
        return kind + " " + machine + " " + session + (number > 0 ? "." + number : "") + " " + command.length + " B";
    }

    /** Returns a command that only acknowledges the answers of a session up to this number. Its own number is never reached. */
    public static Envelope acknowledgement(SessionId session, long through) {
        return command(Machine.QUEUE, new RequestId(session, Long.MAX_VALUE), through, EMPTY);
    }

    /** Returns whether {@link #acknowledgement} made it. */
    public boolean isAcknowledgement() {
        return kind == Kind.COMMAND && machine == Machine.QUEUE && number == Long.MAX_VALUE && command.length == 0;
    }

    /** Returns it with other bytes as its command. The fingerprint stays, so that a retry finds the first answer. */
    public Envelope withCommand(byte[] other) {
        return new Envelope(kind, machine, session, number, acknowledgedThrough, fingerprint, other, caller);
    }
}
