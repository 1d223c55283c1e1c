package org.ftqueue.offline;

import java.util.Optional;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.OperationName;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.schedule.Step;
import org.ftqueue.wire.CertificateNote;
import org.ftqueue.wire.Founding;
import org.ftqueue.wire.SessionCodec;

/**
 * Requests in words. Passwords, their hashes and the secrets of logins are left out always, what users wrote to each other
 * or put into queues unless it was asked for.
 */
final class RequestText {
    private RequestText() {}

    static StoredEntry.Request of(Envelope envelope, boolean payload) {
        String caller = envelope.caller().map(identity -> " by " + identity).orElse("");
        return new StoredEntry.Request(id(envelope), what(envelope, payload) + caller);
    }

    private static Optional<String> id(Envelope envelope) {
        if (envelope.session().equals(SessionId.NONE)) {
            return Optional.empty();
        }
        return Optional.of(
                envelope.number() == 0
                        ? envelope.session().toString()
                        : new RequestId(envelope.session(), envelope.number()).toString());
    }

    private static String what(Envelope envelope, boolean payload) {
        if (envelope.isAcknowledgement()) {
            return "acknowledge answers through " + envelope.acknowledgedThrough();
        }
        try {
            return switch (envelope.kind()) {
                case OPEN -> SessionCodec.isMarked(envelope) ? "open session in place of an idle one" : "open session";
                case CLOSE -> SessionCodec.isMarked(envelope) ? "close session if idle" : "close session";
                case KEEP_ALIVE -> "keep session";
                case DIGEST -> "digest";
                case BACKLOG -> "move items between heap and disk, " + envelope.command().length + " bytes";
                case SCHEDULE -> Step.decode(envelope.command()).toString();
                case CERTIFICATES -> CertificateNote.decode(envelope.command()).toString();
                case FOUND ->
                    "found cluster " + Founding.decode(envelope.command()).clusterId();
                case RAISE_LEVEL ->
                    "raise the level to "
                            + LevelCodec.decode(envelope.command()).number();
                case READ -> OperationName.of(envelope);
                case COMMAND ->
                    switch (envelope.machine()) {
                        case QUEUE -> QueueOps.describe(QueueOps.decodeCommand(envelope.command()), payload);
                        case CHAT ->
                            OperationName.of(envelope) + chat(ChatCodec.decodeCommand(envelope.command()), payload);
                        case ACCESS -> "access: " + AccessCodec.decodeCommand(envelope.command());
                    };
            };
        } catch (WireException | IllegalArgumentException e) {
            return "malformed";
        }
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    private static String chat(ChatCommand command, boolean payload) {
        if (command instanceof ChatCommand.CreateAccount create) {
            return " '" + create.name() + "'";
        } else if (command instanceof ChatCommand.LogIn login) {
            return " to account " + login.accountId();
        } else if (command instanceof ChatCommand.LogOut logout) {
            return " of account " + logout.login().accountId();
        } else if (command instanceof ChatCommand.DeleteAccount delete) {
            return " " + delete.login().accountId();
        } else if (command instanceof ChatCommand.Send send) {
            return " from account " + send.login().accountId() + " to '" + send.recipient() + "': "
                    + (payload ? send.text() : count(send.text().length(), "character"));
        } else if (command instanceof ChatCommand.Acknowledge acknowledge) {
            return " through " + acknowledge.through() + " by account "
                    + acknowledge.login().accountId();
        } else if (command instanceof ChatCommand.Renew renew) {
            return " login of account " + renew.login().accountId();
        }
        return "";
    }
}
