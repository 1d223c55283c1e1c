package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.internal.wire.Golden.assertGolden;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Identity;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SessionInfo;
import org.junit.jupiter.api.Test;

/** As {@link GoldenQueueTest}, for access control. */
public class GoldenAccessTest {
    private static final long MADE_MILLIS = 1_800_000_000_000L;
    private static final RevokedCertificate LOST = new RevokedCertificate("5f3a", "lost");
    private static final SessionId FIRST = SessionId.parse("5-0");
    private static final SessionId SECOND = SessionId.parse("300-2");

    static Map<String, AccessCommand> commands() {
        Map<String, AccessCommand> commands = new TreeMap<>();
        commands.put("access-enable", new AccessCommand.Enable());
        commands.put("access-disable", new AccessCommand.Disable());
        commands.put(
                "access-grant",
                new AccessCommand.Grant(new AccessGrant("billing", Rights.of(Right.PUSH, Right.TAKE), "invoice*")));
        commands.put("access-revoke", new AccessCommand.Revoke("billing", Rights.of(Right.TAKE), Optional.empty()));
        commands.put(
                "access-add-key",
                new AccessCommand.AddKey(
                        "1a2b3c4d",
                        "billing",
                        "c5f2066c7b3ca1a0b73e0477ef59ac836b79a591575ddea32948142bd48c89f0",
                        MADE_MILLIS,
                        TimeUnit.DAYS.toMillis(90)));
        commands.put("access-revoke-key", new AccessCommand.RevokeKey("1a2b3c4d"));
        commands.put("access-close-sessions", new AccessCommand.CloseSessions(List.of(FIRST, SECOND), 60_000));
        commands.put("access-revoke-certificate", new AccessCommand.RevokeCertificate(LOST));
        commands.put("access-reinstate-certificate", new AccessCommand.ReinstateCertificate("5f3a"));
        commands.put("access-grant-chat", new AccessCommand.GrantChat("ann"));
        commands.put("access-revoke-chat", new AccessCommand.RevokeChat("ann"));
        commands.put("access-set-chat-mode", new AccessCommand.SetChatMode(ChatRules.Mode.ON));
        return commands;
    }

    private static Map<String, AccessCommand.Query> queries() {
        return new TreeMap<>(Map.of(
                "access-query-show-all",
                new AccessCommand.Query.ShowAll(),
                "access-query-show",
                new AccessCommand.Query.Show(),
                "access-query-chat-rules",
                new AccessCommand.Query.Chat(),
                "access-query-keys",
                new AccessCommand.Query.Keys(),
                "access-query-revoked-certificates",
                new AccessCommand.Query.RevokedCertificates(),
                "access-query-sessions",
                new AccessCommand.Query.Sessions(FIRST, 1_000)));
    }

    public static Stream<String> queryNames() {
        return queries().keySet().stream();
    }

    public static Stream<String> commandNames() {
        return commands().keySet().stream();
    }

    @Test
    void commandsAndQueriesAreTheirGoldenBytes() {
        commands()
                .forEach((name, command) ->
                        assertGolden(name, command, AccessCodec::encode, AccessCodec::decodeCommand));
        queries().forEach((name, query) -> assertGolden(name, query, AccessCodec::encode, AccessCodec::decodeQuery));
    }

    @Test
    void repliesAreTheirGoldenBytes() {
        List<KeyInfo> keys = List.of(
                new KeyInfo("1a2b3c4d", "billing", MADE_MILLIS, OptionalLong.of(60_000)),
                new KeyInfo("2b3c4d5e", "ann", MADE_MILLIS, OptionalLong.empty()));
        assertGolden("access-reply-keys", keys, AccessCodec::keys, AccessCodec::decodeKeys);
        AccessRules rules = new AccessRules(true, List.of(new AccessGrant("ann", Rights.of(Right.ADMIN), "*")));
        assertGolden("access-reply-rules", rules, AccessCodec::rules, AccessCodec::decodeRules);
        assertGolden(
                "access-reply-revoked-certificates",
                List.of(LOST),
                AccessCodec::revokedCertificates,
                AccessCodec::decodeRevokedCertificates);
        ChatRules chat = new ChatRules(ChatRules.Mode.OFF, List.of("ann"));
        assertGolden("access-reply-chat-rules", chat, AccessCodec::chatRules, AccessCodec::decodeChatRules);
        SessionInfo.Page page = new SessionInfo.Page(
                List.of(
                        new SessionInfo(FIRST, Optional.empty(), 60_000, 0, 0),
                        new SessionInfo(SECOND, Optional.of(Identity.client("ann")), 0, 3, 1_024)),
                true);
        assertGolden("access-reply-sessions", page, AccessCodec::sessions, AccessCodec::decodeSessions);
    }

    @Test
    void aRefusalThatQuotesWhatWasReadIsOneLine() {
        byte[] rules = Golden.bytes("access-reply-rules");
        rules[rules.length - 1] = '\n';
        assertThatThrownBy(() -> AccessCodec.decodeRules(rules))
                .hasMessage("admin is a right on the whole cluster, not on '?'");
    }
}
