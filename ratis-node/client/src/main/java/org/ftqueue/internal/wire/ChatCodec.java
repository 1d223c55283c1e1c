package org.ftqueue.internal.wire;

import java.util.Optional;
import org.ftqueue.api.AccountInfo;
import org.ftqueue.api.AccountPage;
import org.ftqueue.api.AccountPage.AccountSummary;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.ChatCommand.Acknowledge;
import org.ftqueue.api.ChatCommand.CreateAccount;
import org.ftqueue.api.ChatCommand.DeleteAccount;
import org.ftqueue.api.ChatCommand.LogIn;
import org.ftqueue.api.ChatCommand.LogOut;
import org.ftqueue.api.ChatCommand.Query;
import org.ftqueue.api.ChatCommand.Renew;
import org.ftqueue.api.ChatCommand.Send;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.Sent;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserKey;
import org.ftqueue.api.UserName;

/** Commands, queries and replies of the chat machine as bytes. Opcodes stand in logs and never change meaning. */
public final class ChatCodec {
    static final int CREATE_ACCOUNT = 1;
    static final int LOG_IN = 2;
    static final int LOG_OUT = 3;
    static final int DELETE_ACCOUNT = 4;
    static final int SEND = 5;
    static final int ACKNOWLEDGE = 6;
    static final int RENEW = 7;
    static final int ACCOUNT = 0x41;
    static final int LIST = 0x42;
    static final int INBOX = 0x43;

    private static final String MALFORMED = "chat-malformed";

    private ChatCodec() {}

    // ---- commands

    public static byte[] encode(ChatCommand command) {
        WireWriter out = new WireWriter(64);
        if (command instanceof CreateAccount create) {
            out.u8(CREATE_ACCOUNT).text16(create.name().text());
            key(out, create.name().key()).flag(create.password().isPresent());
            create.password()
                    .ifPresent(password -> recipe(out, password.recipe()).raw(password.hash()));
        } else if (command instanceof LogIn logIn) {
            out.u8(LOG_IN).u64(logIn.accountId()).u64(logIn.secret());
            out.flag(logIn.hash().isPresent());
            logIn.hash().ifPresent(out::raw);
        } else if (command instanceof LogOut logOut) {
            login(out.u8(LOG_OUT), logOut.login());
        } else if (command instanceof DeleteAccount delete) {
            login(out.u8(DELETE_ACCOUNT), delete.login()).flag(delete.forced());
        } else if (command instanceof Send send) {
            key(login(out.u8(SEND), send.login()), send.recipient()).text32(send.text());
        } else if (command instanceof Acknowledge acknowledge) {
            login(out.u8(ACKNOWLEDGE), acknowledge.login()).u64(acknowledge.through());
        } else if (command instanceof Renew renew) {
            login(out.u8(RENEW), renew.login());
        }
        return out.toByteArray();
    }

    public static byte[] encode(Query query) {
        WireWriter out = new WireWriter(64);
        if (query instanceof Query.Account account) {
            key(out.u8(ACCOUNT), account.key());
        } else if (query instanceof Query.ListAccounts list) {
            keyOrNone(out.u8(LIST), list.after()).u16(list.rows());
            out.u8(list.pattern().syntax().code()).text16(list.pattern().text());
        } else if (query instanceof Query.Inbox inbox) {
            login(out.u8(INBOX), inbox.login()).u64(inbox.after()).u16(inbox.rows());
        }
        return out.toByteArray();
    }

    public static ChatCommand decodeCommand(byte[] bytes) {
        return new WireReader(bytes).whole("chat command", ChatCodec::command);
    }

    private static ChatCommand command(WireReader in) {
        int opcode = in.u8("opcode");
        return switch (opcode) {
            case CREATE_ACCOUNT -> new CreateAccount(new UserName(in.text16("name"), key(in)), password(in));
            case LOG_IN -> new LogIn(in.count64("account"), in.i64("secret"), hash(in));
            case LOG_OUT -> new LogOut(login(in));
            case DELETE_ACCOUNT -> new DeleteAccount(login(in), in.flag("forced"));
            case SEND -> new Send(login(in), key(in), text(in));
            case ACKNOWLEDGE -> new Acknowledge(login(in), in.count64("through"));
            case RENEW -> new Renew(login(in));
            default -> throw new WireException("opcode " + opcode + " is no chat command");
        };
    }

    public static Query decodeQuery(byte[] bytes) {
        return new WireReader(bytes).whole("chat query", ChatCodec::query);
    }

    private static Query query(WireReader in) {
        int opcode = in.u8("opcode");
        return switch (opcode) {
            case ACCOUNT -> new Query.Account(key(in));
            case LIST -> listAccounts(in);
            case INBOX -> new Query.Inbox(login(in), in.count64("after"), in.u16("rows"));
            default -> throw new WireException("opcode " + opcode + " is no chat query");
        };
    }

    private static Query.ListAccounts listAccounts(WireReader in) {
        Optional<UserKey> after = keyOrNone(in);
        int rows = in.u16("rows");
        int code = in.u8("syntax");
        NamePattern.Syntax syntax = NamePattern.Syntax.ofCode(code)
                .orElseThrow(() ->
                        new WireException("syntax is " + code + ", 1 (wildcard) or 2 (regular expression) is allowed"));
        return new Query.ListAccounts(new NamePattern(syntax, in.text16("pattern")), after, rows);
    }

    /** Whether these are the bytes of a {@link CreateAccount}, as far as the opcode tells. */
    public static boolean createsAccount(byte[] command) {
        return command.length > 0 && command[0] == CREATE_ACCOUNT;
    }

    /** Whether these are the bytes of a command after which there is more to keep than before. Logins pass. */
    public static boolean adds(byte[] command) {
        return command.length > 0 && (command[0] == CREATE_ACCOUNT || command[0] == SEND);
    }

    /** What the opcode asks for, in a word or two; {@code chat-malformed} if there is no such opcode. */
    public static String operationName(byte[] bytes) {
        return switch (bytes.length == 0 ? 0 : bytes[0]) {
            case CREATE_ACCOUNT -> "chat-create-account";
            case LOG_IN -> "chat-log-in";
            case LOG_OUT -> "chat-log-out";
            case DELETE_ACCOUNT -> "chat-delete-account";
            case SEND -> "chat-send";
            case ACKNOWLEDGE -> "chat-acknowledge";
            case RENEW -> "chat-renew";
            case ACCOUNT -> "chat-account";
            case LIST -> "chat-list";
            case INBOX -> "chat-inbox";
            default -> MALFORMED;
        };
    }

    /** Returns whether these bytes begin with the opcode of a command or query. */
    public static boolean isKnown(byte[] bytes) {
        return !operationName(bytes).equals(MALFORMED);
    }

    // ---- replies

    public static byte[] sent(Sent sent) {
        return new WireWriter(9)
                .u64(sent.messageId())
                .flag(sent.recipientLoggedIn())
                .toByteArray();
    }

    public static Sent decodeSent(byte[] reply) {
        return new WireReader(reply).whole("sent", in -> new Sent(in.count64("message id"), in.flag("logged in")));
    }

    public static byte[] accountInfo(AccountInfo account) {
        WireWriter out = new WireWriter(64);
        out.u64(account.id()).text16(account.name()).flag(account.loggedIn());
        out.flag(account.recipe().isPresent());
        account.recipe().ifPresent(recipe -> recipe(out, recipe));
        return out.toByteArray();
    }

    public static AccountInfo decodeAccountInfo(byte[] reply) {
        return new WireReader(reply).whole("account", in -> {
            AccountSummary account = summary(in);
            Optional<PasswordRecipe> recipe = in.flag("password") ? Optional.of(recipe(in)) : Optional.empty();
            return new AccountInfo(account.id(), account.name(), account.loggedIn(), recipe);
        });
    }

    public static byte[] accountPage(AccountPage page) {
        WireWriter out = new WireWriter(1024);
        keyOrNone(out, page.lastKey()).flag(page.more());
        out.u16(page.accounts().size());
        for (AccountSummary account : page.accounts()) {
            out.u64(account.id()).text16(account.name()).flag(account.loggedIn());
        }
        return out.toByteArray();
    }

    public static AccountPage decodeAccountPage(byte[] reply) {
        return new WireReader(reply).whole("account page", in -> {
            Optional<UserKey> lastKey = keyOrNone(in);
            boolean more = in.flag("more");
            return new AccountPage(in.list(in.u16("rows"), ChatCodec::summary), lastKey, more);
        });
    }

    private static AccountSummary summary(WireReader in) {
        return new AccountSummary(in.count64("id"), in.text16("name"), in.flag("logged in"));
    }

    public static byte[] inboxPage(InboxPage page) {
        WireWriter out = new WireWriter(1024);
        out.u64(page.held()).flag(page.more()).u16(page.messages().size());
        for (InboxPage.Message message : page.messages()) {
            message(out, message);
        }
        return out.toByteArray();
    }

    public static InboxPage decodeInboxPage(byte[] reply) {
        return new WireReader(reply).whole("inbox page", in -> {
            long held = in.count64("held");
            boolean more = in.flag("more");
            return new InboxPage(in.list(in.u16("rows"), ChatCodec::message), held, more);
        });
    }

    // ---- logins by themselves

    public static byte[] encodeLogin(LoginId login) {
        return login(new WireWriter(28), login).toByteArray();
    }

    public static LoginId decodeLogin(byte[] bytes) {
        return new WireReader(bytes).whole("login", ChatCodec::login);
    }

    // ---- shared parts

    static void message(WireWriter out, InboxPage.Message message) {
        out.u64(message.id()).u64(message.senderId()).text16(message.sender());
        out.flag(message.senderDeleted()).u64(message.ageSeconds());
        out.text32(message.text());
    }

    static InboxPage.Message message(WireReader in) {
        return new InboxPage.Message(
                in.count64("id"),
                in.count64("sender"),
                in.text16("sender's name"),
                in.flag("sender deleted"),
                in.count64("age"),
                text(in));
    }

    static WireWriter login(WireWriter out, LoginId login) {
        return out.u64(login.accountId()).position(login.at()).u64(login.secret());
    }

    static LoginId login(WireReader in) {
        return new LoginId(in.count64("account"), in.position("login index", "login ordinal"), in.i64("secret"));
    }

    private static WireWriter key(WireWriter out, UserKey key) {
        return out.bytes16(key.bytes());
    }

    private static UserKey key(WireReader in) {
        return UserKey.of(in.bytes16("key"));
    }

    private static WireWriter keyOrNone(WireWriter out, Optional<UserKey> key) {
        return out.bytes16(key.map(UserKey::bytes).orElse(new byte[0]));
    }

    private static Optional<UserKey> keyOrNone(WireReader in) {
        byte[] bytes = in.bytes16("key");
        return bytes.length == 0 ? Optional.empty() : Optional.of(UserKey.of(bytes));
    }

    private static WireWriter recipe(WireWriter out, PasswordRecipe recipe) {
        return out.u32(recipe.iterations()).bytes8(recipe.salt());
    }

    private static PasswordRecipe recipe(WireReader in) {
        return new PasswordRecipe(in.i32("iterations"), in.bytes8("salt"));
    }

    private static Optional<StoredPassword> password(WireReader in) {
        return in.flag("password")
                ? Optional.of(new StoredPassword(recipe(in), in.raw(StoredPassword.HASH_BYTES, "hash")))
                : Optional.empty();
    }

    private static Optional<byte[]> hash(WireReader in) {
        return in.flag("password") ? Optional.of(in.raw(StoredPassword.HASH_BYTES, "hash")) : Optional.empty();
    }

    private static String text(WireReader in) {
        return in.text32("message", ChatCommand.MAX_MESSAGE_BYTES);
    }
}
