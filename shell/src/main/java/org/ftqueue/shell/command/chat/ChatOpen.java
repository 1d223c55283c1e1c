package org.ftqueue.shell.command.chat;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;
import org.ftqueue.api.UserName;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.InputLine;
import org.ftqueue.shell.environment.InterruptibleLines;
import org.ftqueue.shell.interactive.Terminals;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "open",
        description = {
            "Log in and chat interactively: messages appear as they arrive, and typed lines are sent.",
            "  NAME: TEXT     send TEXT to NAME",
            "  /to NAME       send all following lines to NAME; /to alone turns this off",
            "  /list PATTERN  list accounts",
            "  /quit          log out and exit; same as Ctrl-D and Ctrl-C",
            "  5|NAME|TEXT    the op codes 0| to 6| and quit work too, except after /to NAME",
            "A message is removed from the inbox after it is shown. If the node fails, the chat fails over to",
            "another node. Exit code 5 if the account logs in elsewhere, which ends this login.",
            "Without a terminal, lines are read from standard input, and messages are printed as by 'chat read'.",
            "The command then exits at the first line that fails, or prints the unread messages at the end of",
            "the input."
        },
        footer = {"", "Examples:", "  ftq chat open alice", "  echo 'bob: lunch?' | ftq chat open alice -o json"})
final class ChatOpen extends ShellCommand {
    @Mixin
    private ChatCommands.NameArgument argument;

    @Mixin
    private PasswordOptions password;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        password.check();
        UserName name = argument.name();
        if (shell.inputUse().isScript()) {
            throw Failure.usage(
                    "'chat open' reads lines from a person or a pipe; in a script, 'chat login', 'chat send'"
                            + " and 'chat read' do the same");
        }
        try (OpenChat user = new OpenChat(ChatUser.logIn(name, password, shell).untilClosed(), shell)) {
            Optional<InputLine> screen = screen(user, shell);
            if (screen.isEmpty()) {
                BufferedReader lines = InterruptibleLines.of(shell.environment().lines());
                return converse(
                        user,
                        new DataView(shell.output()),
                        talk -> talk.runAll(prompt -> Optional.ofNullable(lines.readLine())));
            }
            try (InputLine line = screen.get()) {
                return converse(user, new PersonView(line, Clock.systemDefaultZone()), talk -> talk.run(line::read));
            }
        }
    }

    private interface Talking {
        ExitCode run(Conversation conversation) throws IOException;
    }

    private static ExitCode converse(OpenChat user, ChatView view, Talking talking) throws IOException {
        try (Conversation conversation = new Conversation(user, view)) {
            user.listen(conversation.listener(), conversation.thread());
            return talking.run(conversation);
        }
    }

    /** A format that was chosen means that somebody wants to keep what is printed. */
    private static Optional<InputLine> screen(OpenChat user, Invocation shell) {
        if (shell.options().chosenFormat().isPresent()) {
            return Optional.empty();
        }
        return Terminals.openInputLine(shell.environment(), user::beginnings);
    }
}
