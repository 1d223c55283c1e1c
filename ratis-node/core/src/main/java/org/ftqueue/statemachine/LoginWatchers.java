package org.ftqueue.statemachine;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ftqueue.api.Identity;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.report.LocalView.LoginListener;
import org.ftqueue.statemachine.chat.ChatStateMachine;

/**
 * Who on this node is to be told of mail for which login, and of its end. Listeners are called once an entry is applied
 * as a whole, so a thousand messages of one entry are one call; they may cancel while they are called. Not part of the replicated state. Guarded by the lock of
 * {@link Replica}.
 */
final class LoginWatchers {
    private final ChatStateMachine chat;
    private final StateMachineHost host;

    /** The rights by which the watchers were last checked. */
    private long rightsChecked;

    /** One registration. */
    static final class Watching {
        private final LoginId login;
        private final LoginListener listener;
        private final Identity caller;
        private boolean gone;

        private Watching(LoginId login, LoginListener listener, Identity caller) {
            this.caller = caller;
            this.login = login;
            this.listener = listener;
        }
    }

    /** Watched logins that held when they were last looked at. */
    private final TreeMap<LoginId, Set<Watching>> watched = new TreeMap<>();

    /** Those of {@link #watched} that the entry being applied concerns. */
    private final TreeSet<LoginId> withMail = new TreeSet<>();

    private final TreeMap<LoginId, Reason> ended = new TreeMap<>();

    /**
     * This node has not applied the login that they watch, by its log index. Some of these logins may never come; an entry
     * must not pay for them.
     */
    private final TreeMap<Long, Set<Watching>> behind = new TreeMap<>();

    LoginWatchers(ChatStateMachine chat, StateMachineHost host) {
        this.chat = chat;
        this.host = host;
    }

    /** Called while an entry is applied. */
    void mailArrived(LoginId login) {
        if (watched.containsKey(login)) {
            withMail.add(login);
        }
    }

    /** Called while an entry is applied. */
    void loginEnded(LoginId login, Reason why) {
        if (watched.containsKey(login)) {
            ended.put(login, why);
        }
    }

    /** The whole state was replaced: any watched login may have ended or got mail. */
    void restored(long appliedIndex) {
        for (LoginId login : watched.keySet()) {
            Optional<Reason> why = chat.whyEnded(login);
            if (why.isPresent()) {
                ended.put(login, why.get());
            } else if (chat.hasMail(login.accountId())) {
                withMail.add(login);
            }
        }
        entryApplied(appliedIndex);
    }

    /** Tells everybody whom the entry just applied concerns. */
    void entryApplied(long appliedIndex) {
        if (rightsChecked != host.access().changes()) {
            rightsChecked = host.access().changes();
            for (Watching watching :
                    watched.values().stream().flatMap(Set::stream).toList()) {
                if (!watching.gone && !mayChat(watching)) {
                    remove(watching);
                    watching.listener.loginEnded(Reason.ACCESS_DENIED);
                }
            }
        }
        while (!ended.isEmpty()) {
            Map.Entry<LoginId, Reason> end = ended.pollFirstEntry();
            withMail.remove(end.getKey());
            for (Watching watching : watched.remove(end.getKey())) {
                if (!watching.gone) {
                    watching.gone = true;
                    watching.listener.loginEnded(end.getValue());
                }
            }
        }
        while (!withMail.isEmpty()) {
            for (Watching watching : List.copyOf(watched.get(withMail.pollFirst()))) {
                if (!watching.gone) {
                    watching.listener.mailArrived();
                }
            }
        }
        while (!behind.isEmpty() && behind.firstKey() <= appliedIndex) {
            for (Watching watching : behind.pollFirstEntry().getValue()) {
                if (!watching.gone) {
                    lookAt(watching);
                }
            }
        }
    }

    Watching add(LoginId login, LoginListener listener, Identity caller, long appliedIndex) {
        Watching watching = new Watching(login, listener, caller);
        if (login.at().index() > appliedIndex) {
            add(behind, login.at().index(), watching);
        } else {
            lookAt(watching);
        }
        return watching;
    }

    void remove(Watching watching) {
        watching.gone = true;
        remove(behind, watching.login.at().index(), watching);
        if (remove(watched, watching.login, watching)) {
            withMail.remove(watching.login);
            ended.remove(watching.login);
        }
    }

    private static <K> void add(TreeMap<K, Set<Watching>> where, K key, Watching watching) {
        where.computeIfAbsent(key, none -> new LinkedHashSet<>(2)).add(watching);
    }

    /** Whether it was the last one there. */
    private static <K> boolean remove(TreeMap<K, Set<Watching>> where, K key, Watching watching) {
        Set<Watching> all = where.get(key);
        boolean last = all != null && all.remove(watching) && all.isEmpty();
        if (last) {
            where.remove(key);
        }
        return last;
    }

    private boolean mayChat(Watching watching) {
        return host.chatRefusal(Position.NONE, Optional.of(watching.caller)) == null
                && host.mayUse(watching.login, watching.caller);
    }

    /** Rights are checked only here: a node that has not applied the login may not have applied the grant either. */
    private void lookAt(Watching watching) {
        Optional<Reason> why = mayChat(watching) ? chat.whyEnded(watching.login) : Optional.of(Reason.ACCESS_DENIED);
        if (why.isPresent()) {
            watching.gone = true;
            watching.listener.loginEnded(why.get());
            return;
        }
        add(watched, watching.login, watching);
        if (chat.hasMail(watching.login.accountId())) {
            watching.listener.mailArrived();
        }
    }
}
