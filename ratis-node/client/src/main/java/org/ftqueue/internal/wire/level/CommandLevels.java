package org.ftqueue.internal.wire.level;

import java.util.Locale;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.OpIndex;

/**
 * From which level on each command, query and kind of request may stand in the order of a cluster. Nodes that lead turn away
 * what is above the level, and each replica looks again.
 */
public final class CommandLevels {
    /** This version has never heard of it. */
    public static final int UNKNOWN = Integer.MAX_VALUE;

    private CommandLevels() {}

    /** The number of the level, or {@link #UNKNOWN}. */
    public static int of(Envelope envelope) {
        if (envelope.machine() == Machine.ACCESS) {
            if (AccessCodec.isAboutNarrowRights(envelope)) {
                return 9;
            }
            // Whatever it is: a replica of the first release cannot even read an entry that names this machine.
            return AccessCodec.isAboutSessions(envelope)
                            || AccessCodec.isAboutCertificates(envelope)
                            || AccessCodec.isAboutChat(envelope)
                    ? 3
                    : 2;
        }
        if (envelope.kind() != Envelope.Kind.COMMAND && envelope.kind() != Envelope.Kind.READ) {
            // RAISE_LEVEL too: nodes of the first release stop at it, as they should.
            return 1;
        }
        byte[] command = envelope.command();
        if (envelope.machine() == Machine.CHAT) {
            return ChatCodec.isKnown(command) ? 1 : UNKNOWN;
        }
        Op<?, ?> op = OpIndex.findNewest(command);
        return op == null ? UNKNOWN : op.level().number();
    }

    /**
     * Turns away what begins at a later level than the one at hand.
     *
     * @param why that is the one, and what to do
     */
    public static Outcome notYet(Envelope envelope, String why) {
        return Outcome.rejected(Reason.NOT_YET, name(envelope) + " begins at level " + of(envelope) + ", and " + why);
    }

    private static String name(Envelope envelope) {
        byte[] command = envelope.command();
        if (envelope.machine() == Machine.ACCESS) {
            Optional<Rights> later = AccessCodec.rightsOfLevelNine(envelope);
            if (later.isPresent()) {
                return "the right '"
                        + later.get()
                                .minus(Rights.BELOW_LEVEL_NINE)
                                .list()
                                .get(0)
                                .word() + "'";
            }
            if (AccessCodec.isAboutNarrowRights(envelope)) {
                return "listing the rights declare, backup and monitor";
            }
            if (AccessCodec.isAboutChat(envelope)) {
                return "the right to chat and its switch";
            }
            if (AccessCodec.isAboutCertificates(envelope)) {
                return "revoking certificates";
            }
            return AccessCodec.isAboutSessions(envelope) ? "listing and closing sessions" : "access control";
        }
        if (envelope.machine() == Machine.CHAT) {
            return "'" + ChatCodec.operationName(command) + "'";
        }
        Op<?, ?> op = OpIndex.findNewest(command);
        return op == null ? "'malformed'" : op.title();
    }

    /** What a version says that does not know the command or query, in the words of the first release. */
    public static String unknown(Envelope envelope) {
        String opcode = envelope.command().length == 0 ? "none" : String.valueOf(envelope.command()[0] & 0xFF);
        return "opcode " + opcode + " is no " + envelope.machine().name().toLowerCase(Locale.ROOT)
                + (envelope.kind() == Envelope.Kind.READ ? " query" : " command");
    }
}
