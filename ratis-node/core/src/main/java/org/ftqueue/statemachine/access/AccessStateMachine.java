package org.ftqueue.statemachine.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail.LockedOut;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.TextSize;
import org.ftqueue.wire.CertificateNote;

/**
 * Who may do what. While it is on, at least one client is {@link Right#ADMIN}; nodes always are, which is the way in for
 * those who have the machine. Pure: see {@link StateMachine}.
 */
public final class AccessStateMachine {
    private static final byte[] NOTHING = new byte[0];
    private static final int MAX_SNAPSHOT_BYTES =
            8 + AccessRules.MAX_GRANTS * (3 + Identity.MAX_NAME_BYTES + AccessGrant.MAX_PATTERN_BYTES);

    /** The entries of a name in both maps, its map of patterns and its {@link Permissions}. */
    private static final int NAME_HEAP_BYTES = 216;

    /** A grant, its rights, and its entry in the map of patterns. */
    private static final int GRANT_HEAP_BYTES = 84;

    /** By name, then by pattern; no rights are no entry. */
    private final TreeMap<String, TreeMap<String, Rights>> rights = new TreeMap<>();

    private boolean enabled;

    /** Derived from the two above, by name. */
    private final TreeMap<String, Permissions> permissions = new TreeMap<>();

    private AccessRules rules = new AccessRules(false, List.of());
    private final KeyTable keys = new KeyTable();
    private final ChatGuard chat = new ChatGuard();
    private long changes;
    private final RevocationTable revocations = new RevocationTable();
    private final Lockouts lockouts = new Lockouts();
    private final NodeCertificates nodes = new NodeCertificates();

    /** Derived from the grants. */
    private long grantHeapBytes;

    /** Returns the bytes of heap that grants, keys and revocations take. */
    public long heldBytes() {
        return grantHeapBytes
                + keys.heapBytes()
                + revocations.heapBytes()
                + chat.heapBytes()
                + lockouts.heapBytes()
                + nodes.heapBytes();
    }

    /** Returns who may chat. */
    public ChatGuard chat() {
        return chat;
    }

    /** Returns a number that differs after every change of rights. It is local, and no part of the replicated state. */
    public long changes() {
        return changes;
    }

    /** Returns the serial numbers of the revoked certificates. The set never changes, and may be read on any thread. */
    public Set<String> revokedCertificates() {
        return revocations.serialNumbers();
    }

    /**
     * Returns the answer of an earlier release to a request that its leader orders without knowing it: below level 3 about
     * certificates or chat, and below level 9 about a right of that level.
     */
    public Outcome unknownRequest(Position at, Optional<Identity> caller, Envelope request) {
        Outcome refusal =
                request.kind() == Envelope.Kind.COMMAND ? permissions(caller).adminRefusal(at) : null;
        String hint = AccessCodec.rightsOfLevelNine(request)
                .map(later -> "rights " + later.codes() + " do not exist")
                .orElseGet(() -> CommandLevels.unknown(request));
        return refusal == null ? Outcome.rejected(at, Reason.MALFORMED, hint) : refusal;
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** Of who sent a request; nobody in particular is somebody without a certificate. */
    public Permissions permissions(Optional<Identity> caller) {
        if (!enabled) {
            return Permissions.ALL;
        }
        Identity who = caller.orElse(Identity.UNKNOWN).withoutKey();
        return switch (who.kind()) {
            case UNKNOWN, OTHER -> Permissions.of(who, Rights.NONE);
            case NODE -> Permissions.of(who, Rights.ALL);
            case CLIENT -> {
                Permissions known = permissions.get(who.name());
                yield known == null ? Permissions.of(who, Rights.NONE) : known;
            }
        };
    }

    /** Returns what a schedule, batch or move task may do. Its creator is unknown if access control was off then. */
    public Permissions permissionsOfCreator(Identity creator, Level level) {
        return creator.equals(Identity.UNKNOWN) && LevelRule.EARLIER_WORK_KEEPS_RIGHTS.appliesAt(level)
                ? Permissions.ALL
                : permissions(Optional.of(creator));
    }

    /** Null unless the caller has shown an access key that is not good any more. Also while access control is off. */
    public Outcome keyRefusal(Position at, long elapsedNanos, Optional<Identity> caller) {
        if (caller.isEmpty() || caller.get().key().isEmpty()) {
            return null;
        }
        String fault = keys.fault(elapsedNanos, caller.get().key());
        return fault == null ? null : Outcome.rejected(at, Reason.ACCESS_DENIED, fault);
    }

    /**
     * Who holds this access key.
     *
     * @throws RejectedException if it is good for nothing, and says why
     */
    public Identity holder(long elapsedNanos, String keyId, String hash) {
        return keys.holder(elapsedNanos, keyId, hash).orElseThrow(() -> {
            String fault = keys.fault(elapsedNanos, keyId);
            return new RejectedException(
                    Reason.ACCESS_DENIED, fault == null ? "access key " + keyId + " has another secret" : fault);
        });
    }

    /** Whether time has to go on because a key will end. */
    public boolean needsTime(long elapsedNanos) {
        return keys.needsTime(elapsedNanos);
    }

    /**
     * Must be called for each entry, before leases expire.
     *
     * @param stampNanos replicated time of this entry
     * @param fromNanos  elapsed time of the entry before
     * @param toNanos    elapsed time of this entry
     */
    public void entryBegins(long stampNanos, long fromNanos, long toNanos, Level level) {
        lockouts.entryBegins(stampNanos, level);
        keys.forEachExpiring(fromNanos, toNanos, lockouts::add);
    }

    /**
     * Returns a replicated time in nanoseconds, 0 if there is none: the holder with this name may be unable to settle a lease that it
     * took or last extended before then. It lost a key or the right to take, or any certificate was revoked: apply does not know whose
     * a certificate is.
     */
    public long excusedBeforeNanos(String name) {
        return lockouts.excusedBeforeNanos(name);
    }

    /** Returns the revoked certificates by serial number, as {@link #revokedCertificates}. */
    public Map<String, RevokedCertificate> revocations() {
        return revocations.bySerialNumber();
    }

    /** Returns the certificates that members and candidates have presented. The list never changes. */
    public List<CertificateNote> nodeCertificates() {
        return nodes.list();
    }

    /** Applies a leader's {@link CertificateNote}, at this time of day. */
    public Outcome noteCertificates(Position at, long dayMillis, Level level, byte[] bytes) {
        if (!LevelRule.LEAVING_REVOKES_CERTIFICATES.appliesAt(level)) {
            return Outcome.rejected(at, Reason.MALFORMED, "this level keeps no certificates of nodes");
        }
        try {
            return nodes.apply(at, dayMillis, CertificateNote.decode(bytes), revocations);
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
    }

    /** Notes that another cluster begins with these rules, and has its own members. */
    public void refound() {
        nodes.refound();
    }

    /** Turns access control on in a new cluster, with this client as its admin. */
    public void beginWith(String admin) {
        rights.computeIfAbsent(admin, name -> new TreeMap<>()).put(AccessGrant.EVERY_QUEUE, Rights.of(Right.ADMIN));
        enabled = true;
        derive();
    }

    // ---- commands

    public Outcome apply(Position at, long elapsedNanos, Optional<Identity> caller, byte[] bytes) {
        Outcome refusal = permissions(caller).adminRefusal(at);
        if (refusal != null) {
            return refusal;
        }
        AccessCommand command;
        try {
            command = AccessCodec.decodeCommand(bytes);
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
        if (command instanceof AccessCommand.Enable) {
            return enable(at, caller.orElse(Identity.UNKNOWN));
        } else if (command instanceof AccessCommand.Grant grant) {
            return grant(at, grant.grant());
        } else if (command instanceof AccessCommand.Revoke revoke) {
            return revoke(at, revoke);
        } else if (command instanceof AccessCommand.AddKey add) {
            return keys.add(at, elapsedNanos, add);
        } else if (command instanceof AccessCommand.RevokeKey revoke) {
            return keys.revoke(at, revoke.id(), lockouts::add);
        } else if (command instanceof AccessCommand.RevokeCertificate revoke) {
            Outcome outcome = revocations.revokeAll(at, List.of(revoke.certificate()));
            if (outcome instanceof Outcome.Applied) {
                lockouts.addCertificate();
            }
            return outcome;
        } else if (command instanceof AccessCommand.ReinstateCertificate reinstate) {
            return revocations.reinstate(at, reinstate.serialNumber());
        } else if (command instanceof AccessCommand.GrantChat grant) {
            return grantChat(at, grant.name());
        } else if (command instanceof AccessCommand.RevokeChat revoke) {
            return chat.revoke(revoke.name()) ? changed(at) : noSuchGrant(at, revoke.name(), Optional.empty());
        } else if (command instanceof AccessCommand.SetChatMode set) {
            chat.setMode(set.mode());
            return changed(at);
        }
        enabled = false;
        return changed(at);
    }

    private Outcome grantChat(Position at, String name) {
        return chat.grant(name)
                ? changed(at)
                : Outcome.rejected(
                        at,
                        Reason.LIMIT_EXCEEDED,
                        ChatRules.MAX_CLIENTS
                                + " clients have the right to chat, which is the limit; 'ftq access chat open' lets all chat");
    }

    private static Outcome noSuchGrant(Position at, String name, Optional<String> pattern) {
        return Outcome.rejected(
                at,
                Reason.NO_SUCH_GRANT,
                "'" + name + "' has no such right"
                        + pattern.map(on -> " on '" + on + "'").orElse("")
                        + "; 'ftq access show' lists what was granted");
    }

    private Outcome enable(Position at, Identity caller) {
        if (caller.kind() == Identity.Kind.UNKNOWN) {
            return Outcome.rejected(
                    at,
                    Reason.ACCESS_DENIED,
                    "clients are told apart by their certificates or keys, and this one came without; enable access"
                            + " control over TLS");
        }
        if (rules.grants().stream().noneMatch(AccessStateMachine::isAdmin)) {
            return Outcome.rejected(
                    at, Reason.NO_ADMIN, "nobody is admin yet; 'ftq access grant NAME admin' comes before");
        }
        if (caller.kind() == Identity.Kind.CLIENT
                && rules.grants().stream()
                        .noneMatch(grant -> isAdmin(grant) && grant.name().equals(caller.name()))) {
            return Outcome.rejected(at, Reason.NO_ADMIN, RejectionHints.of(new LockedOut(caller.name())));
        }
        if (!enabled) {
            lockouts.add("");
        }
        enabled = true;
        return changed(at);
    }

    private Outcome grant(Position at, AccessGrant grant) {
        if (exceedsLimit(grant)) {
            return tooManyGrants(at);
        }
        rights.computeIfAbsent(grant.name(), name -> new TreeMap<>())
                .merge(grant.pattern(), grant.rights(), Rights::plus);
        return changed(at);
    }

    private boolean exceedsLimit(AccessGrant grant) {
        TreeMap<String, Rights> ofName = rights.get(grant.name());
        return (ofName == null || !ofName.containsKey(grant.pattern()))
                && rules.grants().size() >= AccessRules.MAX_GRANTS;
    }

    private static Outcome tooManyGrants(Position at) {
        return Outcome.rejected(
                at,
                Reason.LIMIT_EXCEEDED,
                "there are " + AccessRules.MAX_GRANTS + " grants, which is the limit; patterns can cover more");
    }

    /**
     * Creates the queue of a relay, and grants its creator the rights on it; or does neither. See {@link RelayQueues#needsGrant}.
     *
     * @param create creates the queue, which does not exist yet, without a check of rights
     */
    public Outcome createRelayQueue(Position at, Permissions caller, Label label, Supplier<Outcome> create) {
        AccessGrant grant = new AccessGrant(caller.name(), RelayQueues.RIGHTS, label.toString());
        String limit = RelayQueues.limitOf(rules.grants(), caller.name(), label);
        if (!caller.has(Right.DECLARE, label) && RelayQueues.belongsToAnother(rules.grants(), caller.name(), label)) {
            return caller.denied(at, "the right 'declare' on queue " + QueueRef.of(label));
        } else if (limit != null) {
            return Outcome.rejected(at, Reason.LIMIT_EXCEEDED, limit);
        } else if (exceedsLimit(grant)) {
            return tooManyGrants(at);
        }
        Outcome created = create.get();
        if (created instanceof Outcome.Applied) {
            grant(at, grant);
        }
        return created;
    }

    private Outcome revoke(Position at, AccessCommand.Revoke revoke) {
        List<AccessGrant> hit = rules.grants().stream()
                .filter(grant -> grant.name().equals(revoke.name())
                        && revoke.pattern().map(grant.pattern()::equals).orElse(true)
                        && !grant.rights().minus(revoke.rights()).equals(grant.rights()))
                .toList();
        boolean everything =
                revoke.rights().equals(Rights.ALL) && revoke.pattern().isEmpty();
        if (hit.isEmpty()) {
            return everything && chat.revoke(revoke.name())
                    ? changed(at)
                    : noSuchGrant(at, revoke.name(), revoke.pattern());
        }
        boolean adminLeft = rules.grants().stream()
                .anyMatch(grant -> isAdmin(grant)
                        && !(hit.contains(grant) && revoke.rights().has(Right.ADMIN)));
        if (enabled && !adminLeft) {
            return Outcome.rejected(
                    at,
                    Reason.NO_ADMIN,
                    "'" + revoke.name() + "' is the last admin; make another one before, or disable access control");
        }
        if (everything) {
            chat.revoke(revoke.name());
        }
        TreeMap<String, Rights> ofName = rights.get(revoke.name());
        for (AccessGrant grant : hit) {
            Rights left = grant.rights().minus(revoke.rights());
            Rights lost = grant.rights().minus(left);
            if (lost.has(Right.TAKE) || lost.has(Right.ADMIN)) {
                lockouts.add(revoke.name());
            }
            if (left.isEmpty()) {
                ofName.remove(grant.pattern());
            } else {
                ofName.put(grant.pattern(), left);
            }
        }
        rights.values().removeIf(TreeMap::isEmpty);
        return changed(at);
    }

    private static boolean isAdmin(AccessGrant grant) {
        return grant.rights().has(Right.ADMIN);
    }

    private Outcome changed(Position at) {
        derive();
        return new Outcome.Applied(at, NOTHING);
    }

    private void derive() {
        changes++;
        List<AccessGrant> all = new ArrayList<>();
        permissions.clear();
        rights.forEach((name, byPattern) -> {
            List<AccessGrant> own = new ArrayList<>();
            byPattern.forEach((pattern, granted) -> own.add(new AccessGrant(name, granted, pattern)));
            permissions.put(name, Permissions.of(Identity.client(name), own));
            all.addAll(own);
        });
        rules = new AccessRules(enabled, all);
        grantHeapBytes = 0;
        for (String name : rights.keySet()) {
            grantHeapBytes += NAME_HEAP_BYTES + TextSize.of(name);
        }
        for (AccessGrant grant : all) {
            grantHeapBytes += Permissions.heapBytes(grant) + GRANT_HEAP_BYTES + TextSize.of(grant.pattern());
        }
    }

    // ---- queries

    /** Returns all access keys by id, also expired ones. */
    public List<KeyInfo> keys(long elapsedNanos) {
        return keys.list(elapsedNanos);
    }

    /** All rules for an admin, for others their own; keys and revocations for an admin only. */
    public Outcome read(Position at, long elapsedNanos, Optional<Identity> caller, byte[] bytes) {
        AccessCommand.Query query;
        try {
            query = AccessCodec.decodeQuery(bytes);
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
        if (query instanceof AccessCommand.Query.Keys) {
            Outcome refusal = permissions(caller).adminRefusal(at);
            return refusal == null ? new Outcome.Applied(at, AccessCodec.keys(keys.list(elapsedNanos))) : refusal;
        }
        if (query instanceof AccessCommand.Query.RevokedCertificates) {
            Outcome refusal = permissions(caller).adminRefusal(at);
            return refusal == null
                    ? new Outcome.Applied(at, AccessCodec.revokedCertificates(revocations.list()))
                    : refusal;
        }
        if (query instanceof AccessCommand.Query.Chat) {
            return new Outcome.Applied(at, AccessCodec.chatRules(chat.shownTo(permissions(caller))));
        }
        Optional<Identity> who = caller.map(Identity::withoutKey);
        List<AccessGrant> shown = permissions(caller).isAdmin()
                ? rules.grants()
                : rules.grants().stream()
                        .filter(grant -> who.equals(Optional.of(Identity.client(grant.name()))))
                        .toList();
        List<AccessGrant> readable = query instanceof AccessCommand.Query.ShowAll ? shown : belowLevelNine(shown);
        return new Outcome.Applied(at, AccessCodec.rules(new AccessRules(enabled, readable)));
    }

    private static List<AccessGrant> belowLevelNine(List<AccessGrant> grants) {
        Rights later = Rights.ALL.minus(Rights.BELOW_LEVEL_NINE);
        return grants.stream()
                .filter(grant -> !grant.rights().minus(later).isEmpty())
                .map(grant -> new AccessGrant(grant.name(), grant.rights().minus(later), grant.pattern()))
                .toList();
    }

    // ---- snapshots

    public StateMachine.Frozen freeze(Level level) {
        AccessRules frozen = rules;
        StateMachine.Frozen frozenKeys = keys.freeze();
        StateMachine.Frozen frozenRevocations = revocations.freeze();
        StateMachine.Frozen frozenChat = chat.freeze();
        StateMachine.Frozen frozenLockouts = lockouts.freeze();
        StateMachine.Frozen frozenNodes = nodes.freeze();
        return out -> {
            SnapshotFormat.writeBytes(out, AccessCodec.rules(frozen));
            frozenKeys.writeTo(out);
            if (LevelRule.REVOCATIONS_AND_CHAT_RIGHT.appliesAt(level)) {
                frozenRevocations.writeTo(out);
                frozenChat.writeTo(out);
                frozenLockouts.writeTo(out);
            }
            if (LevelRule.LEAVING_REVOKES_CERTIFICATES.appliesAt(level)) {
                frozenNodes.writeTo(out);
            }
        };
    }

    /** Replaces everything by what {@link #freeze} wrote at this level. */
    public void restore(DataInputStream in, Level level) throws IOException {
        AccessRules stored;
        try {
            stored = AccessCodec.decodeRules(SnapshotFormat.readBytes(in, "access rules", MAX_SNAPSHOT_BYTES));
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage());
        }
        clear();
        enabled = stored.enabled();
        stored.grants()
                .forEach(grant -> rights.computeIfAbsent(grant.name(), name -> new TreeMap<>())
                        .put(grant.pattern(), grant.rights()));
        derive();
        keys.restore(in);
        if (LevelRule.REVOCATIONS_AND_CHAT_RIGHT.appliesAt(level)) {
            revocations.restore(in);
            chat.restore(in);
            lockouts.restore(in);
        }
        if (LevelRule.LEAVING_REVOKES_CERTIFICATES.appliesAt(level)) {
            nodes.restore(in);
        }
    }

    /** To the rules of a cluster at the first level, which has none. */
    public void clear() {
        enabled = false;
        rights.clear();
        derive();
        keys.clear();
        revocations.clear();
        chat.clear();
        lockouts.clear();
        nodes.clear();
    }
}
