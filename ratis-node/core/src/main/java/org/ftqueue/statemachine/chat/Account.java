package org.ftqueue.statemachine.chat;

import java.util.Optional;
import org.ftqueue.api.Identity;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserName;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.TextSize;

/** One account, with what waits for it. */
final class Account extends CopyOnWriteTable.Row<Account> {
    /** The objects of an account without messages, and its places in the tables by id and by name. */
    private static final long EMPTY_BYTES = 380;

    private static final long PASSWORD_BYTES = 160;
    private static final long OWNER_BYTES = 40;
    private static final long LOGIN_BYTES = 104;

    /** Its place in {@link Leases}. */
    private static final long LEASE_BYTES = HeapSize.TREE_NODE + 32;

    private final long id;
    private final UserName name;
    private final Optional<StoredPassword> password;
    private final Optional<Identity> owner;
    private final Inbox inbox;
    private PasswordLock lock;
    private Optional<Login> login;

    /** How an account sees somebody who claims to be logged in to it. */
    enum Standing {
        LOGGED_IN,
        LOGGED_OUT,
        FENCED
    }

    Account(long id, UserName name, Optional<StoredPassword> password, Optional<Identity> owner) {
        this(id, name, password, owner, new Inbox(), PasswordLock.OPEN, Optional.empty());
    }

    Account(
            long id,
            UserName name,
            Optional<StoredPassword> password,
            Optional<Identity> owner,
            Inbox inbox,
            PasswordLock lock,
            Optional<Login> login) {
        this.id = id;
        this.name = name;
        this.password = password;
        this.owner = owner;
        this.inbox = inbox;
        this.lock = lock;
        this.login = login;
    }

    @Override
    protected Account copy() {
        return new Account(id, name, password, owner, inbox.copy(), lock, login);
    }

    long id() {
        return id;
    }

    UserName name() {
        return name;
    }

    Optional<StoredPassword> password() {
        return password;
    }

    /** Who has made it, if it has no password and access control was on. */
    Optional<Identity> owner() {
        return owner;
    }

    boolean admits(Permissions caller) {
        return owner.isEmpty() || caller.isAdmin() || owner.get().equals(caller.identity());
    }

    Inbox inbox() {
        return inbox;
    }

    PasswordLock lock() {
        return lock;
    }

    void lock(PasswordLock now) {
        lock = now;
    }

    /** The latest login, whether or not it holds; empty if there was none. */
    Optional<Login> login() {
        return login;
    }

    void login(Login latest) {
        login = Optional.of(latest);
    }

    /** Bytes of heap that it takes, with its messages. */
    long heldBytes() {
        int keyBytes = name.key().bytes().length;
        // Characters beyond ASCII take two bytes each in most strings.
        int textBytes = name.text().length() * (keyBytes > name.text().length() ? 2 : 1);
        return EMPTY_BYTES
                + HeapSize.bytes(keyBytes)
                + HeapSize.bytes(textBytes)
                + (password.isPresent() ? PASSWORD_BYTES : 0)
                + (owner.isEmpty() ? 0 : OWNER_BYTES + TextSize.of(owner.get().name()))
                + (login.isEmpty() ? 0 : LOGIN_BYTES + (login.get().open() ? LEASE_BYTES : 0))
                + inbox.heldBytes();
    }

    boolean loggedIn(long nowSecond) {
        return login.isPresent() && login.get().holds(nowSecond);
    }

    Standing standing(LoginId claimed, long nowSecond) {
        if (login.isEmpty()) {
            return Standing.LOGGED_OUT;
        }
        Login latest = login.get();
        if (latest.id().at().compareTo(claimed.at()) > 0) {
            return Standing.FENCED;
        }
        return latest.id().equals(claimed) && latest.holds(nowSecond) ? Standing.LOGGED_IN : Standing.LOGGED_OUT;
    }
}
