package org.ftqueue.internal.wire;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.Machine;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SessionInfo;

/** Commands, queries and replies of access control as bytes. Opcodes stand in logs and never change meaning. */
public final class AccessCodec {
    private static final int ENABLE = 1;
    private static final int DISABLE = 2;
    private static final int GRANT = 3;
    private static final int REVOKE = 4;
    private static final int ADD_KEY = 5;
    private static final int REVOKE_KEY = 6;
    private static final int CLOSE_SESSIONS = 7;
    private static final int REVOKE_CERTIFICATE = 8;
    private static final int REINSTATE_CERTIFICATE = 9;
    private static final int GRANT_CHAT = 10;
    private static final int REVOKE_CHAT = 11;
    private static final int SET_CHAT_MODE = 12;
    private static final int SHOW = 0x41;
    private static final int KEYS = 0x42;
    private static final int SESSIONS = 0x43;
    private static final int REVOKED_CERTIFICATES = 0x44;
    private static final int CHAT_RULES = 0x45;
    private static final int SHOW_ALL = 0x46;
    private static final int HASH_BYTES = 32;

    /** In place of the time that is left of a key without an end. */
    private static final long FOR_EVER = Long.MAX_VALUE;

    private AccessCodec() {}

    public static byte[] encode(AccessCommand command) {
        WireWriter out = new WireWriter(64);
        if (command instanceof AccessCommand.Enable) {
            out.u8(ENABLE);
        } else if (command instanceof AccessCommand.Disable) {
            out.u8(DISABLE);
        } else if (command instanceof AccessCommand.Grant grant) {
            grant(out.u8(GRANT), grant.grant());
        } else if (command instanceof AccessCommand.Revoke revoke) {
            // Every level understands this form of all rights.
            Rights rights = revoke.rights().equals(Rights.ALL) ? Rights.BELOW_LEVEL_NINE : revoke.rights();
            out.u8(REVOKE)
                    .text8(revoke.name())
                    .u8(rights.codes())
                    .text8(revoke.pattern().orElse(""));
        } else if (command instanceof AccessCommand.AddKey add) {
            out.u8(ADD_KEY)
                    .text8(add.id())
                    .text8(add.name())
                    .raw(HexFormat.of().parseHex(add.hash()))
                    .u64(add.madeMillis())
                    .u64(add.lifetimeMillis());
        } else if (command instanceof AccessCommand.RevokeKey revoke) {
            out.u8(REVOKE_KEY).text8(revoke.id());
        } else if (command instanceof AccessCommand.CloseSessions close) {
            out.u8(CLOSE_SESSIONS).u64(close.idleMillis()).u16(close.sessions().size());
            close.sessions().forEach(id -> sessionId(out, id));
        } else if (command instanceof AccessCommand.RevokeCertificate revoke) {
            revoked(out.u8(REVOKE_CERTIFICATE), revoke.certificate());
        } else if (command instanceof AccessCommand.ReinstateCertificate reinstate) {
            out.u8(REINSTATE_CERTIFICATE).text8(reinstate.serialNumber());
        } else if (command instanceof AccessCommand.GrantChat grant) {
            out.u8(GRANT_CHAT).text8(grant.name());
        } else if (command instanceof AccessCommand.RevokeChat revoke) {
            out.u8(REVOKE_CHAT).text8(revoke.name());
        } else if (command instanceof AccessCommand.SetChatMode set) {
            out.u8(SET_CHAT_MODE).u8(set.mode().code());
        }
        return out.toByteArray();
    }

    public static byte[] encode(AccessCommand.Query query) {
        if (query instanceof AccessCommand.Query.Sessions list) {
            return sessionId(new WireWriter(16).u8(SESSIONS), list.after())
                    .u16(list.rows())
                    .toByteArray();
        }
        if (query instanceof AccessCommand.Query.RevokedCertificates) {
            return new byte[] {REVOKED_CERTIFICATES};
        }
        if (query instanceof AccessCommand.Query.ShowAll) {
            return new byte[] {SHOW_ALL};
        }
        if (query instanceof AccessCommand.Query.Chat) {
            return new byte[] {CHAT_RULES};
        }
        return new WireWriter(1)
                .u8(query instanceof AccessCommand.Query.Keys ? KEYS : SHOW)
                .toByteArray();
    }

    public static AccessCommand decodeCommand(byte[] bytes) {
        return new WireReader(bytes).whole("access command", AccessCodec::command);
    }

    private static AccessCommand command(WireReader in) {
        int opcode = in.u8("opcode");
        return switch (opcode) {
            case ENABLE -> new AccessCommand.Enable();
            case DISABLE -> new AccessCommand.Disable();
            case GRANT -> new AccessCommand.Grant(grant(in));
            case REVOKE ->
                new AccessCommand.Revoke(
                        in.text8("name"),
                        new Rights(in.u8("rights")),
                        Optional.of(in.text8("pattern")).filter(pattern -> !pattern.isEmpty()));
            case ADD_KEY ->
                new AccessCommand.AddKey(
                        in.text8("id"),
                        in.text8("name"),
                        HexFormat.of().formatHex(in.raw(HASH_BYTES, "hash")),
                        in.count64("made"),
                        in.count64("lifetime"));
            case REVOKE_KEY -> new AccessCommand.RevokeKey(in.text8("id"));
            case CLOSE_SESSIONS -> {
                long idleMillis = in.count64("idle time");
                yield new AccessCommand.CloseSessions(in.list(in.u16("sessions"), AccessCodec::sessionId), idleMillis);
            }
            case REVOKE_CERTIFICATE -> new AccessCommand.RevokeCertificate(revoked(in));
            case REINSTATE_CERTIFICATE -> new AccessCommand.ReinstateCertificate(in.text8("serial number"));
            case GRANT_CHAT -> new AccessCommand.GrantChat(in.text8("name"));
            case REVOKE_CHAT -> new AccessCommand.RevokeChat(in.text8("name"));
            case SET_CHAT_MODE -> new AccessCommand.SetChatMode(ChatRules.Mode.ofCode(in.u8("mode")));
            default -> throw new WireException("opcode " + opcode + " is no access command");
        };
    }

    public static AccessCommand.Query decodeQuery(byte[] bytes) {
        return new WireReader(bytes).whole("access query", AccessCodec::query);
    }

    private static AccessCommand.Query query(WireReader in) {
        int opcode = in.u8("opcode");
        return switch (opcode) {
            case SHOW -> new AccessCommand.Query.Show();
            case SHOW_ALL -> new AccessCommand.Query.ShowAll();
            case CHAT_RULES -> new AccessCommand.Query.Chat();
            case KEYS -> new AccessCommand.Query.Keys();
            case REVOKED_CERTIFICATES -> new AccessCommand.Query.RevokedCertificates();
            case SESSIONS -> new AccessCommand.Query.Sessions(sessionId(in), in.u16("rows"));
            default -> throw new WireException("opcode " + opcode + " is no access query");
        };
    }

    /** Whether access control is to be on from there on. */
    public static boolean isEnable(Envelope request) {
        return request.machine() == Machine.ACCESS
                && request.kind() == Envelope.Kind.COMMAND
                && request.command().length > 0
                && request.command()[0] == ENABLE;
    }

    /** Returns whether the request lists or closes sessions. */
    public static boolean isAboutSessions(Envelope request) {
        int opcode = request.command().length == 0 ? 0 : request.command()[0];
        return request.machine() == Machine.ACCESS
                && (request.kind() == Envelope.Kind.COMMAND && opcode == CLOSE_SESSIONS
                        || request.kind() == Envelope.Kind.READ && opcode == SESSIONS);
    }

    /** Returns whether the request changes or lists the revoked certificates. */
    public static boolean isAboutCertificates(Envelope request) {
        int opcode = request.command().length == 0 ? 0 : request.command()[0];
        return request.machine() == Machine.ACCESS
                && (request.kind() == Envelope.Kind.COMMAND
                                && (opcode == REVOKE_CERTIFICATE || opcode == REINSTATE_CERTIFICATE)
                        || request.kind() == Envelope.Kind.READ && opcode == REVOKED_CERTIFICATES);
    }

    /** Returns whether the request changes or shows who may chat. */
    public static boolean isAboutChat(Envelope request) {
        int opcode = request.command().length == 0 ? 0 : request.command()[0];
        return request.machine() == Machine.ACCESS
                && (request.kind() == Envelope.Kind.COMMAND && opcode >= GRANT_CHAT && opcode <= SET_CHAT_MODE
                        || request.kind() == Envelope.Kind.READ && opcode == CHAT_RULES);
    }

    /** Returns whether the request names or lists the rights of level 9. */
    public static boolean isAboutNarrowRights(Envelope request) {
        int opcode = request.command().length == 0 ? 0 : request.command()[0];
        return (request.machine() == Machine.ACCESS && request.kind() == Envelope.Kind.READ && opcode == SHOW_ALL)
                || rightsOfLevelNine(request).isPresent();
    }

    /** Returns the rights that a request grants or revokes, if one of them begins at level 9; empty for every other request. */
    public static Optional<Rights> rightsOfLevelNine(Envelope request) {
        if (request.machine() != Machine.ACCESS || request.kind() != Envelope.Kind.COMMAND) {
            return Optional.empty();
        }
        try {
            WireReader in = new WireReader(request.command());
            int opcode = in.u8("opcode");
            if (opcode != GRANT && opcode != REVOKE) {
                return Optional.empty();
            }
            in.text8("name");
            return Optional.of(new Rights(in.u8("rights")))
                    .filter(rights -> !rights.minus(Rights.BELOW_LEVEL_NINE).isEmpty());
        } catch (WireException malformed) {
            return Optional.empty();
        }
    }

    /** What the bytes of a command or query ask for, in one word; {@code malformed} if they cannot be read. */
    public static String operationName(byte[] bytes) {
        return switch (bytes.length == 0 ? 0 : bytes[0]) {
            case ENABLE -> "access-enable";
            case DISABLE -> "access-disable";
            case GRANT -> "access-grant";
            case REVOKE -> "access-revoke";
            case ADD_KEY -> "access-add-key";
            case REVOKE_KEY -> "access-revoke-key";
            case CLOSE_SESSIONS -> "access-close-sessions";
            case SESSIONS -> "access-sessions";
            case REVOKE_CERTIFICATE -> "access-revoke-certificate";
            case REINSTATE_CERTIFICATE -> "access-reinstate-certificate";
            case REVOKED_CERTIFICATES -> "access-revoked-certificates";
            case GRANT_CHAT -> "access-grant-chat";
            case REVOKE_CHAT -> "access-revoke-chat";
            case SET_CHAT_MODE -> "access-set-chat-mode";
            case CHAT_RULES -> "access-chat-rules";
            case SHOW -> "access-show";
            case SHOW_ALL -> "access-show-all";
            case KEYS -> "access-keys";
            default -> "malformed";
        };
    }

    public static byte[] rules(AccessRules rules) {
        WireWriter out = new WireWriter(256);
        out.flag(rules.enabled()).u16(rules.grants().size());
        rules.grants().forEach(grant -> grant(out, grant));
        return out.toByteArray();
    }

    /** Decodes the rules in a reply or a snapshot. */
    public static AccessRules decodeRules(byte[] bytes) {
        return new WireReader(bytes).whole("access rules", in -> {
            boolean enabled = in.flag("enabled");
            return new AccessRules(enabled, in.list(in.u16("grants"), AccessCodec::grant));
        });
    }

    /** Encodes who may chat, for an answer or a snapshot. */
    public static byte[] chatRules(ChatRules rules) {
        WireWriter out = new WireWriter(64);
        out.u8(rules.mode().code()).u16(rules.clients().size());
        rules.clients().forEach(out::text8);
        return out.toByteArray();
    }

    /** Decodes what {@link #chatRules} wrote for a reply, which may have {@link ChatRules.Mode#UNKNOWN}. */
    public static ChatRules decodeChatRules(byte[] reply) {
        return chatRules(reply, code -> ReplyCodes.constant(code, ChatRules.Mode::code, ChatRules.Mode.UNKNOWN));
    }

    /** Decodes the same bytes in a snapshot, and refuses an unknown mode. */
    public static ChatRules decodeStoredChatRules(byte[] stored) {
        return chatRules(stored, ChatRules.Mode::ofCode);
    }

    private static ChatRules chatRules(byte[] bytes, IntFunction<ChatRules.Mode> modes) {
        return new WireReader(bytes).whole("chat rules", in -> {
            ChatRules.Mode mode = modes.apply(in.u8("mode"));
            return new ChatRules(mode, in.list(in.u16("clients"), each -> each.text8("name")));
        });
    }

    public static byte[] keys(List<KeyInfo> keys) {
        WireWriter out = new WireWriter(256);
        out.u16(keys.size());
        keys.forEach(key -> out.text8(key.id())
                .text8(key.name())
                .u64(key.madeMillis())
                .u64(key.leftMillis().orElse(FOR_EVER)));
        return out.toByteArray();
    }

    public static List<KeyInfo> decodeKeys(byte[] reply) {
        return new WireReader(reply).whole("access keys", in -> in.list(in.u16("keys"), AccessCodec::key));
    }

    private static KeyInfo key(WireReader in) {
        String id = in.text8("id");
        String name = in.text8("name");
        long made = in.count64("made");
        long left = in.i64("left");
        return new KeyInfo(id, name, made, left == FOR_EVER ? OptionalLong.empty() : OptionalLong.of(left));
    }

    public static byte[] revokedCertificates(List<RevokedCertificate> certificates) {
        WireWriter out = new WireWriter(256);
        out.u16(certificates.size());
        certificates.forEach(certificate -> revoked(out, certificate));
        return out.toByteArray();
    }

    public static List<RevokedCertificate> decodeRevokedCertificates(byte[] reply) {
        return new WireReader(reply)
                .whole("revoked certificates", in -> in.list(in.u16("certificates"), AccessCodec::revoked));
    }

    private static void revoked(WireWriter out, RevokedCertificate certificate) {
        out.text8(certificate.serialNumber()).text8(certificate.note());
    }

    private static RevokedCertificate revoked(WireReader in) {
        return new RevokedCertificate(in.text8("serial number"), in.text8("note"));
    }

    public static byte[] sessions(SessionInfo.Page page) {
        WireWriter out = new WireWriter(256);
        out.flag(page.more()).u16(page.sessions().size());
        for (SessionInfo session : page.sessions()) {
            sessionId(out, session.id()).flag(session.owner().isPresent());
            session.owner().ifPresent(owner -> out.u8(owner.kind().code()).text8(owner.name()));
            out.u64(session.idleMillis()).u16(session.answers()).u64(session.answerBytes());
        }
        return out.toByteArray();
    }

    public static SessionInfo.Page decodeSessions(byte[] reply) {
        return new WireReader(reply).whole("sessions", in -> {
            boolean more = in.flag("more");
            return new SessionInfo.Page(in.list(in.u16("sessions"), AccessCodec::session), more);
        });
    }

    private static SessionInfo session(WireReader in) {
        SessionId id = sessionId(in);
        Optional<Identity> owner = in.flag("owned") ? Optional.of(owner(in)) : Optional.empty();
        return new SessionInfo(id, owner, in.count64("idle time"), in.u16("answers"), in.count64("answer bytes"));
    }

    private static Identity owner(WireReader in) {
        Identity.Kind kind = ReplyCodes.constant(in.u8("kind of owner"), Identity.Kind::code, Identity.Kind.OTHER);
        return new Identity(kind, in.text8("owner"), "");
    }

    private static WireWriter sessionId(WireWriter out, SessionId id) {
        return out.u64(id.opened().index()).u32(id.opened().ordinal());
    }

    private static SessionId sessionId(WireReader in) {
        return new SessionId(in.position("session index", "session ordinal"));
    }

    private static void grant(WireWriter out, AccessGrant grant) {
        out.text8(grant.name()).u8(grant.rights().codes()).text8(grant.pattern());
    }

    private static AccessGrant grant(WireReader in) {
        return new AccessGrant(in.text8("name"), new Rights(in.u8("rights")), in.text8("pattern"));
    }
}
