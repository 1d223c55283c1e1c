package org.ftqueue.it.load.chat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.load.UserThreads;

/**
 * Users with accounts of their own who send to each other; every third has a password, every fourth is one of the client
 * library, the clients of the others vanish now and then. The last one of several reads nothing until the end.
 */
public final class ChatCrowd extends UserThreads {
    private static final int ONE_WITH_PASSWORD_OF = 3;
    private static final int ONE_OF_THE_LIBRARY_OF = 4;
    private static final int OPERATIONS_OF_A_LIFE = 40;

    private ChatCrowd(List<User> users, long seed) {
        super(users, seed);
    }

    public static ChatCrowd of(
            int users, List<NodeAddress> nodes, ClientOptions options, ChatRecorder recorder, SplittableRandom random)
            throws InterruptedException {
        return of(users, OPERATIONS_OF_A_LIFE, "secret-" + UUID.randomUUID(), nodes, options, recorder, random);
    }

    /** @param operationsOfALife after about so many a client that is not of the library vanishes */
    public static ChatCrowd of(
            int users,
            int operationsOfALife,
            String password,
            List<NodeAddress> nodes,
            ClientOptions options,
            ChatRecorder recorder,
            SplittableRandom random)
            throws InterruptedException {
        List<ChatAccount> accounts = new ArrayList<>();
        List<Optional<String>> passwords = new ArrayList<>();
        try (ChatUser creator = new ChatUser(nodes, 0, recorder)) {
            for (int i = 0; i < users; i++) {
                passwords.add(i % ONE_WITH_PASSWORD_OF == 0 ? Optional.of(password) : Optional.empty());
                accounts.add(creator.create("user " + i, passwords.get(i)));
            }
        }
        List<User> all = new ArrayList<>();
        for (int i = 0; i < users; i++) {
            all.add(
                    i % ONE_OF_THE_LIBRARY_OF == 0
                            ? new LibraryUser(options, accounts.get(i), passwords.get(i), accounts, recorder)
                            : new CrashingUser(nodes, accounts.get(i), accounts, recorder, operationsOfALife));
        }
        if (users > 1) {
            all.set(users - 1, new OfflineUser(all.get(users - 1)));
        }
        return new ChatCrowd(all, random.nextLong());
    }
}
