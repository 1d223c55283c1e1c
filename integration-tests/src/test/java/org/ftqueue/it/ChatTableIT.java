package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.ftqueue.Tier;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.protocol.ChatServer;
import org.ftqueue.it.protocol.ChatServer.Ability;
import org.ftqueue.it.protocol.ChatServers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code docs/labs/chat.md} has the answer to every operation in every state; every server gives it. */
@Timeout(Waits.TEST_SECONDS)
@Tag("release")
class ChatTableIT {
    private static final Path DOCUMENT =
            Path.of(System.getProperty("ftq.repository"), "ratis-node", "docs", "labs/chat.md");

    /** What a server does not let anybody say, and what is said then instead, if anything. */
    private static final Map<ChatServers, Set<String>> UNSAID = Map.of(
            ChatServers.SHELL,
            Set.of("log in, no password", "look the account up", "renew the lease"),
            ChatServers.BINARY,
            Set.of("renew the lease"),
            ChatServers.GRPC,
            Set.of(),
            ChatServers.LINE,
            Set.of("acknowledge", "acknowledge again", "look the account up", "renew the lease"));

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    /** The full mailbox would stay in the heap of this JVM. */
    @AfterAll
    static void discardTheCluster() {
        SharedCluster.THREE_NODES.discard();
    }

    @ParameterizedTest
    @EnumSource
    void everyCellThroughEveryServer(ChatServers which) throws IOException {
        ChatServer server = which.of(SCENARIO.cluster());
        List<String> columns = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        Set<String> unsaid = new TreeSet<>();
        try (ChatTableScene scene = new ChatTableScene(SCENARIO.cluster(), server)) {
            for (List<String> row : table()) {
                if (columns.isEmpty()) {
                    columns.addAll(row);
                    continue;
                }
                String operation = row.get(0);
                if (ChatTableScene.needs(operation).stream()
                        .anyMatch(ability -> !server.abilities().contains(ability))) {
                    unsaid.add(operation);
                    continue;
                }
                for (int column : columnsToTry(which, operation, columns.size() - 1)) {
                    String state = columns.get(column);
                    String expected = expected(row.get(column), operation, state, server);
                    String answer = scene.answer(operation, state);
                    if (!answer.equals(expected)) {
                        wrong.add(operation + ", " + state + ": " + answer + " instead of " + expected);
                    }
                }
            }
        }
        assertThat(wrong).as("seed %d", SCENARIO.seed()).isEmpty();
        assertThat(unsaid).isEqualTo(UNSAID.get(which));
    }

    /** All with {@code -Pfull}. Otherwise the servers share the states of each operation, as the seed decides. */
    private static List<Integer> columnsToTry(ChatServers which, String operation, int states) {
        int own = 1 + Math.floorMod(SCENARIO.seed() + operation.hashCode() + which.ordinal(), states);
        return Tier.sized(List.of(own), IntStream.rangeClosed(1, states).boxed().toList());
    }

    /** A server that forgets a login with its account has nobody who could be told that the account is gone. */
    private static String expected(String cell, String operation, String state, ChatServer server) {
        boolean forgotten = state.equals("deleted")
                && !server.abilities().contains(Ability.LOGIN_OF_THE_DELETED)
                && ChatTableScene.asUser(operation);
        return forgotten ? "NOT_LOGGED_IN" : cell;
    }

    private static List<List<String>> table() throws IOException {
        List<List<String>> rows = Files.readString(DOCUMENT)
                .lines()
                .dropWhile(line -> !line.startsWith("| operation |"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("|---"))
                .map(line -> Arrays.stream(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
        assertThat(rows).hasSizeGreaterThan(10);
        return rows;
    }
}
