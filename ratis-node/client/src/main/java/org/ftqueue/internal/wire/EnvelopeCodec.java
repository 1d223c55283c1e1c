package org.ftqueue.internal.wire;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Position;
import org.ftqueue.api.SessionId;

/** An envelope as bytes, each with its own length: in log entries with its fingerprint, in datagrams without. */
public final class EnvelopeCodec {
    /** Stands in the byte of the kind when the caller follows that of the machine. From level 2 on. */
    private static final int NAMED = 0x80;

    /** In place of the code of a client's kind: the id of its access key follows the name. */
    private static final int CLIENT_WITH_KEY = 3;

    private EnvelopeCodec() {}

    /** As log entries carry it. */
    public static void encode(WireWriter out, Envelope envelope) {
        kindAndCaller(out, envelope);
        ids(out, envelope);
        out.u64(envelope.fingerprint());
        command(out, envelope);
    }

    /** As the client itself sends it: whoever decodes it computes the fingerprint. */
    public static void encodeWithoutFingerprint(WireWriter out, Envelope envelope) {
        out.u8(envelope.kind().code()).u8(envelope.machine().code());
        ids(out, envelope);
        command(out, envelope);
    }

    /** Kind and machine, and who asks if that is known: what only nodes tell each other. */
    static void kindAndCaller(WireWriter out, Envelope envelope) {
        int kind = envelope.kind().code();
        int machine = envelope.machine().code();
        if (envelope.caller().isEmpty()) {
            out.u8(kind).u8(machine);
        } else {
            Identity caller = envelope.caller().get();
            out.u8(kind | NAMED).u8(machine);
            if (caller.key().isEmpty()) {
                out.u8(caller.kind().code()).text8(caller.name());
            } else {
                out.u8(CLIENT_WITH_KEY).text8(caller.name()).text8(caller.key());
            }
        }
    }

    private static void ids(WireWriter out, Envelope envelope) {
        Position opened = envelope.session().opened();
        out.varint(opened.index()).varint(opened.ordinal());
        out.varint(envelope.number()).varint(envelope.acknowledgedThrough());
    }

    private static void command(WireWriter out, Envelope envelope) {
        out.varint(envelope.command().length).raw(envelope.command());
    }

    public static Envelope decode(WireReader in) {
        return decode(in, true);
    }

    public static Envelope decodeWithoutFingerprint(WireReader in) {
        return decode(in, false);
    }

    private static Envelope decode(WireReader in, boolean withFingerprint) {
        int first = in.u8("kind");
        boolean named = withFingerprint && isNamed(first);
        Envelope.Kind kind = kind(named ? unnamed(first) : first);
        Machine machine = machine(in);
        Optional<Identity> caller = named ? Optional.of(caller(in)) : Optional.empty();
        SessionId session = new SessionId(
                new Position(in.varint("session index"), (int) bounded(in, "session ordinal", Integer.MAX_VALUE)));
        long number = in.varint("number");
        long acknowledgedThrough = in.varint("acknowledged through");
        long stored = withFingerprint ? in.i64("fingerprint") : 0;
        int length = (int) bounded(in, "command length", Envelope.MAX_COMMAND_BYTES);
        byte[] command = in.raw(length, "command");
        long fingerprint = withFingerprint || kind != Envelope.Kind.COMMAND ? stored : Envelope.fingerprintOf(command);
        return checked(kind, machine, session, number, acknowledgedThrough, fingerprint, command, caller);
    }

    private static long bounded(WireReader in, String field, int max) {
        long value = in.varint(field);
        if (value > max) {
            throw new WireException(field + " is " + value + ", at most " + max + " is allowed");
        }
        return value;
    }

    static boolean isNamed(int kindCode) {
        return (kindCode & NAMED) != 0;
    }

    static int unnamed(int kindCode) {
        return kindCode & ~NAMED;
    }

    static Identity caller(WireReader in) {
        int code = in.u8("kind of caller");
        String name = in.text8("caller");
        try {
            return code == CLIENT_WITH_KEY
                    ? Identity.withKey(name, in.text8("key"))
                    : new Identity(
                            Identity.Kind.ofCode(code)
                                    .orElseThrow(() -> new WireException("kind of caller " + code + " does not exist")),
                            name,
                            "");
        } catch (IllegalArgumentException outOfBounds) {
            throw new WireException(outOfBounds.getMessage());
        }
    }

    static Envelope.Kind kind(int code) {
        Optional<Envelope.Kind> kind = Envelope.Kind.ofCode(code);
        if (kind.isEmpty()) {
            throw new WireException("kind " + code + " does not exist");
        }
        return kind.get();
    }

    static Machine machine(WireReader in) {
        int code = in.u8("machine");
        Optional<Machine> machine = Machine.ofCode(code);
        if (machine.isEmpty()) {
            throw new WireException("machine " + code + " does not exist");
        }
        return machine.get();
    }

    static Envelope checked(
            Envelope.Kind kind,
            Machine machine,
            SessionId session,
            long number,
            long acknowledgedThrough,
            long fingerprint,
            byte[] command,
            Optional<Identity> caller) {
        try {
            return new Envelope(kind, machine, session, number, acknowledgedThrough, fingerprint, command, caller);
        } catch (IllegalArgumentException outOfBounds) {
            throw new WireException(outOfBounds.getMessage());
        }
    }
}
