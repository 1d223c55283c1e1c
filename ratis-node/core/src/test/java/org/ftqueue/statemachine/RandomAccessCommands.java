package org.ftqueue.statemachine;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Position;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;

/** Seeded commands of access control, for a few clients and keys. */
record RandomAccessCommands(Random random) {
    static final List<String> CLIENTS = List.of("ann", "bob");

    AccessCommand command(Level level) {
        if (level.isAbove(Level.SECOND) && random.nextInt(8) == 0) {
            return new AccessCommand.CloseSessions(
                    Stream.generate(this::session).limit(50).toList(), random.nextInt(2) * 60_000L);
        }
        if (level.isAbove(Level.SECOND) && random.nextInt(8) == 0) {
            String serialNumber = Integer.toString(random.nextInt(4));
            return random.nextBoolean()
                    ? new AccessCommand.RevokeCertificate(new RevokedCertificate(serialNumber, client()))
                    : new AccessCommand.ReinstateCertificate(serialNumber);
        }
        if (level.isAbove(Level.SECOND) && random.nextInt(8) == 0) {
            return switch (random.nextInt(3)) {
                case 0 -> new AccessCommand.GrantChat(client());
                case 1 -> new AccessCommand.RevokeChat(client());
                default -> new AccessCommand.SetChatMode(ChatRules.Mode.ofCode(1 + random.nextInt(3)));
            };
        }
        return switch (random.nextInt(7)) {
            case 0 -> new AccessCommand.Enable();
            case 1 -> new AccessCommand.Disable();
            case 2 -> new AccessCommand.Revoke(client(), rights(level), Optional.empty());
            case 3 -> new AccessCommand.AddKey(key(), client(), "c5".repeat(32), 0, random.nextInt(3) * 5_000L);
            case 4 -> new AccessCommand.RevokeKey(key());
            default -> new AccessCommand.Grant(new AccessGrant(client(), rights(level), "*"));
        };
    }

    /** Any position early in a log; a few of them are sessions. */
    private SessionId session() {
        return new SessionId(new Position(1 + random.nextInt(600), random.nextInt(4)));
    }

    private String client() {
        return CLIENTS.get(random.nextInt(CLIENTS.size()));
    }

    private Rights rights(Level level) {
        List<Right> known = (level.isAbove(Level.EIGHTH) ? Rights.ALL : Rights.BELOW_LEVEL_NINE).list();
        return Rights.of(known.get(random.nextInt(known.size())));
    }

    private String key() {
        return "0000000" + random.nextInt(4);
    }
}
