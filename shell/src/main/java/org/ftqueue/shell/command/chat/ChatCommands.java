package org.ftqueue.shell.command.chat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UserName;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq chat}: accounts, and messages that wait for them. */
@Command(
        name = "chat",
        description = {
            "Manage chat accounts, and send messages that are stored until they are read.",
            "A login lasts as long as its process: the shell, a script or 'chat open'. For a single command,",
            "--as NAME logs in and out again. That ends any other login of the same account."
        })
@Subcommands({
    ChatCommands.Create.class,
    ChatList.class,
    ChatCommands.LogIn.class,
    ChatCommands.LogOut.class,
    ChatCommands.WhoAmI.class,
    ChatSend.class,
    ChatRead.class,
    ChatOpen.class,
    ChatCommands.Delete.class
})
public final class ChatCommands extends CommandGroup {

    /** A user's name, with a password nowhere near it. */
    static final class NameArgument {
        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "Account name of 1 to 64 characters, case-insensitive.")
        private String name;

        @Parameters(index = "1..*", hidden = true, paramLabel = "")
        private List<String> surplus = new ArrayList<>();

        UserName name() {
            if (!surplus.isEmpty()) {
                throw PasswordOptions.refusal();
            }
            return Invocation.checked(() -> UserName.parse(name));
        }
    }

    /** As whom. */
    static final class UserOptions {
        @Option(
                names = "--as",
                paramLabel = "NAME",
                description = "Log in to this account for this command only, and log out afterwards.")
        private String name;

        @Mixin
        private PasswordOptions password;

        /** Whose account is meant; nobody is logged in for the answer. */
        String account(Invocation shell) {
            return name == null
                    ? ChatUser.current(shell).name()
                    : Invocation.checked(() -> UserName.parse(name)).text();
        }

        /** Who the command acts as; to be closed. */
        ChatUser user(Invocation shell) throws IOException {
            password.check();
            if (name == null) {
                return ChatUser.current(shell);
            }
            return ChatUser.forOneCommand(Invocation.checked(() -> UserName.parse(name)), password, shell);
        }
    }

    @Command(
            name = "create",
            description = {
                "Create an account. Prints its id; does not log in.",
                "Set a password with FTQ_PASSWORD, --password-file or --ask-password.",
                "Anyone can log in to an account without a password."
            },
            footer = {
                "",
                "Examples:",
                "  ftq chat create alice",
                "  ftq chat create 'Alice B.' --ask-password",
                "  ftq chat create bob --password-file bob.txt"
            })
    static final class Create extends ShellCommand {
        @Mixin
        private NameArgument argument;

        @Mixin
        private PasswordOptions password;

        @Option(names = "--ask-password", description = "Ask for a password, twice.")
        private boolean ask;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            password.check();
            UserName name = argument.name();
            Optional<char[]> chosen = password.given(shell);
            if (chosen.isEmpty() && ask) {
                chosen = Optional.of(password.chosen(name.text(), shell));
            }
            long id = new ChatOperations(shell).create(name, chosen);
            return shell.print(Result.one(
                    Field.everywhere("id", id),
                    Field.notPlain("name", name.text()),
                    Field.notPlain("password", chosen.isPresent())));
        }
    }

    @Command(
            name = "login",
            description = {
                "Log in, until 'chat logout' or the end of this process.",
                "Ends any other login of the account. Prints the number of unread messages."
            },
            footer = {"", "Examples:", "  chat login alice", "  ftq -e 'chat login alice; chat read; chat send bob hi'"
            })
    static final class LogIn extends ShellCommand {
        @Mixin
        private NameArgument argument;

        @Mixin
        private PasswordOptions password;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            password.check();
            ChatUser user = ChatUser.logIn(argument.name(), password, shell);
            shell.print(Result.one(
                    Field.onlyData("id", user.id()),
                    Field.notPlain("name", user.name()),
                    Field.everywhere("waiting", user.waiting())));
            if (shell.inputUse() == Invocation.InputUse.COMMAND
                    && shell.output().forPeople()) {
                shell.output()
                        .remark("ftq: the login lasts only until this process exits; use 'ftq chat open NAME', the"
                                + " shell or --as NAME instead");
            }
            return ExitCode.APPLIED;
        }
    }

    @Command(
            name = "logout",
            description = "Log out of the account that this process is logged in to.",
            footer = {"", "Examples:", "  chat logout"})
    static final class LogOut extends ShellCommand {
        @Override
        protected ExitCode run(Invocation shell) {
            ChatUser user = ChatUser.current(shell);
            user.logOut();
            return shell.print(Result.one(Field.notPlain("loggedOut", user.name())));
        }
    }

    @Command(
            name = "whoami",
            description = {
                "Print the account that this process is logged in to.",
                "Exit code 5 if there is no login, or the login has ended."
            },
            footer = {"", "Examples:", "  chat whoami", "  ftq chat whoami --as alice      is the password right?"})
    static final class WhoAmI extends ShellCommand {
        @Mixin
        private UserOptions as;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            try (ChatUser user = as.user(shell)) {
                long waiting = user.unread(0).held();
                return shell.print(Result.one(
                        Field.onlyData("id", user.id()),
                        Field.everywhere("name", user.name()),
                        Field.notPlain("waiting", waiting)));
            }
        }
    }

    @Command(
            name = "delete",
            description = {
                "Delete your account, which frees its name.",
                "Fails if there are unread messages, unless --force is given. Prints how many were deleted."
            },
            footer = {"", "Examples:", "  chat delete", "  ftq chat delete --as alice --force --yes"})
    static final class Delete extends ShellCommand implements Trait.Removes {
        @Mixin
        private UserOptions as;

        @Option(
                names = "--force",
                description = "Delete the account even if it has unread messages; they are deleted too.")
        private boolean force;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            // Asked first: logging in would end a login in another place, whatever the answer.
            shell.confirm("delete the account " + Cell.visible(as.account(shell))
                    + (force ? " and all messages that wait for it" : ""));
            try (ChatUser user = as.user(shell)) {
                long thrownAway = delete(user);
                return shell.print(Result.one(
                        Field.everywhere("deletedMessages", thrownAway), Field.onlyData("name", user.name())));
            }
        }

        private long delete(ChatUser user) {
            try {
                return user.delete(force);
            } catch (Failure failure) {
                if (failure.isRejected(Reason.MAILBOX_NOT_EMPTY)) {
                    throw new Failure(failure.code(), failure.getMessage() + "; --force throws them away");
                }
                throw failure;
            }
        }
    }
}
