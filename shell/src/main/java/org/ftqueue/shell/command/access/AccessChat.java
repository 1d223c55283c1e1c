package org.ftqueue.shell.command.access;

import java.util.Arrays;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.ChatRules.Mode;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows or sets the switch for chat. */
@Command(
        name = "chat",
        description = "Switch chat on or off, or show its mode.",
        footer = {
            "",
            "Modes:",
            "  on     while access control is on, chat needs the right 'chat' (default)",
            "  open   every client may chat, even while access control is on",
            "  off    nobody may chat; accounts and messages are kept",
            "",
            "Examples:",
            "  ftq access chat",
            "  ftq access chat off"
        })
final class AccessChat extends ReadingCommand {
    @Parameters(arity = "0..1", paramLabel = "MODE", description = "on, open or off. Omit it to show the mode.")
    private @Nullable String word;

    @Override
    public boolean onlyReads() {
        return word == null;
    }

    @Override
    protected ExitCode run(Invocation shell) {
        if (word == null) {
            Operations.Done done = new Operations(shell).read(new AccessCommand.Query.Chat());
            ChatRules rules = Replies.chatRules(done.applied());
            return shell.print(Result.one(Field.everywhere("mode", rules.mode().word()), done.position()));
        }
        Mode mode = Arrays.stream(Mode.values())
                .filter(each -> each != Mode.UNKNOWN && each.word().equals(word))
                .findFirst()
                .orElseThrow(() -> Failure.usage("'" + word + "' is not a mode of chat; there are on, open and off"));
        return AccessCommands.change(shell, new AccessCommand.SetChatMode(mode), Field.notPlain("mode", mode.word()));
    }
}
