package org.ftqueue.node;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.OperationName;
import org.ftqueue.wire.AccessCodec;
import org.ftqueue.wire.ChatCodec;
import org.ftqueue.wire.Founding;
import org.ftqueue.wire.LevelCodec;
import org.ftqueue.wire.QueueCodec;
import org.ftqueue.wire.SessionCodec;
import org.ftqueue.wire.WireException;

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
        if (SessionCodec.isAcknowledgement(envelope)) {
            return "acknowledge answers through " + envelope.acknowledgedThrough();
        }
        try {
            return switch (envelope.kind()) {
                case OPEN -> SessionCodec.isMarked(envelope) ? "open session in place of an idle one" : "open session";
                case CLOSE -> SessionCodec.isMarked(envelope) ? "close session if idle" : "close session";
                case KEEP_ALIVE -> "keep session";
                case DIGEST -> "digest";
                case FOUND ->
                    "found cluster " + Founding.decode(envelope.command()).clusterId();
                case RAISE_LEVEL ->
                    "raise the level to "
                            + LevelCodec.decode(envelope.command()).number();
                case READ -> OperationName.of(envelope);
                case COMMAND ->
                    switch (envelope.machine()) {
                        case QUEUE ->
                            OperationName.of(envelope) + queue(QueueCodec.decodeCommand(envelope.command()), payload);
                        case CHAT ->
                            OperationName.of(envelope) + chat(ChatCodec.decodeCommand(envelope.command()), payload);
                        case ACCESS -> "access: " + AccessCodec.decodeCommand(envelope.command());
                    };
            };
        } catch (WireException | IllegalArgumentException e) {
            return "malformed";
        }
    }

    private static String queue(QueueCommand command, boolean payload) {
        if (command instanceof QueueCommand.Create create) {
            return " '" + create.label() + "'";
        } else if (command instanceof QueueCommand.Destroy destroy) {
            return " " + destroy.queue();
        } else if (command instanceof QueueCommand.Push push) {
            return " " + push.queue() + ": "
                    + (payload ? items(push.items()) : count(push.items().size(), "item"))
                    + options(push.options(), payload);
        } else if (command instanceof QueueCommand.Pop pop) {
            return " " + pop.queue() + ": " + pop.count();
        } else if (command instanceof QueueCommand.Purge purge) {
            return " " + purge.queue();
        } else if (command instanceof QueueCommand.Move move) {
            return " " + move.from() + " to " + move.to() + ": " + move.count();
        }
        return work(command, payload);
    }

    private static String options(PushOptions options, boolean payload) {
        return (options.delayMillis() == 0 ? "" : ", ready after " + options.delayMillis() + " ms")
                + options.key()
                        .map(key ->
                                ", once in " + options.keyMillis() + " ms for " + (payload ? "'" + key + "'" : "a key"))
                        .orElse("");
    }

    private static String work(QueueCommand command, boolean payload) {
        if (command instanceof QueueCommand.Take take) {
            return " "
                    + take.queues().stream().map(QueueRef::toString).collect(Collectors.joining(" or "))
                    + ": " + take.count() + (take.leaseMillis() == 0 ? "" : " for " + take.leaseMillis() + " ms");
        } else if (command instanceof QueueCommand.Release release) {
            return " " + release.lease() + " for " + release.delayMillis() + " ms";
        } else if (command instanceof QueueCommand.Extend extend) {
            return " " + extend.lease() + " by " + extend.leaseMillis() + " ms";
        } else if (command instanceof QueueCommand.Settlement settlement) {
            return " " + settlement.lease();
        } else if (command instanceof QueueCommand.Transaction transaction) {
            return " ("
                    + transaction.operations().stream()
                            .map(operation ->
                                    QueueCodec.operationName(QueueCodec.encode(operation)) + queue(operation, payload))
                            .collect(Collectors.joining("; "))
                    + ")";
        } else if (command instanceof QueueCommand.SetOptions set) {
            int most = set.options().maxDeliveries();
            return " " + set.queue() + ": " + (most == 0 ? "no limit of" : "at most " + most) + " deliveries"
                    + set.options()
                            .deadLetters()
                            .map(label -> ", then to '" + label + "'")
                            .orElse("");
        }
        return "";
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    private static String items(List<byte[]> items) {
        return String.join(
                ", ",
                items.stream()
                        .map(item -> new String(item, StandardCharsets.UTF_8))
                        .toList());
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
