package org.ftqueue.shell.command.chat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Sent;
import org.ftqueue.api.UserName;
import org.ftqueue.shell.environment.Encodings;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "send",
        customSynopsis = {"ftq chat send [OPTIONS] TO TEXT…", "       ftq chat send [OPTIONS] TO --file FILE"},
        description = {
            "Send a message. It is delivered at once if the recipient is logged in, and stored otherwise.",
            "Prints nothing unless the output is a terminal. Line endings in a file become line feeds."
        },
        footer = {
            "",
            "Examples:",
            "  chat send bob 'see you in room #5'",
            "  ftq chat send bob 'hello there' --as alice",
            "  git log -1 | ftq chat send bob --file - --as alice      all of it is one message"
        })
final class ChatSend extends ShellCommand implements DashedWords, Trait.TakesMessage {
    @Parameters(index = "0", paramLabel = "TO", description = "Name of the recipient.")
    private String to;

    @Parameters(index = "1..*", paramLabel = "TEXT", description = "Words of the message, 64 KiB at most.")
    private List<String> words = List.of();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Read the message from this file; - is standard input.")
    private Path file;

    @Option(
            names = "--encoding",
            paramLabel = "CHARSET",
            description = "Encoding of a file without a byte-order mark, such as windows-1252 (default: utf-8).")
    private String encoding;

    @Mixin
    private ChatCommands.UserOptions as;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        UserName recipient = Invocation.checked(() -> UserName.parse(to));
        if ((file == null) == words.isEmpty()) {
            throw Failure.usage(
                    file == null
                            ? "nothing to send: give a text, or --file FILE (- is standard input)"
                            : "a text and --file are given; use only one of them");
        }
        if (encoding != null && file == null) {
            throw Failure.usage("--encoding goes with --file");
        }
        String text = file == null ? String.join(" ", words) : ofFile(shell);
        check(text);
        try (ChatUser user = as.user(shell)) {
            Sent sent = user.send(recipient, text);
            shell.print(Result.one(
                    Field.notPlain("messageId", sent.messageId()),
                    Field.notPlain("to", recipient.text()),
                    Field.notPlain("recipientLoggedIn", sent.recipientLoggedIn())));
        }
        return ExitCode.APPLIED;
    }

    /** Here, so that nobody is logged in for a text that cannot be sent. */
    private static void check(String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > ChatCommand.MAX_MESSAGE_BYTES) {
            throw Failure.usage(
                    "a message has 1 to " + ChatCommand.MAX_MESSAGE_BYTES + " bytes of UTF-8, not " + bytes);
        }
    }

    private String ofFile(Invocation shell) throws IOException {
        if (!file.equals(Path.of("-"))) {
            Failure.refuseDirectory(file);
            try (InputStream in = shell.dataInput(file)) {
                return read(file.toString(), in);
            }
        }
        // It stays open, since a password may be typed next.
        return read("standard input", shell.dataInput(file));
    }

    /** What ends the last line is no part of the text. */
    private String read(String source, InputStream in) throws IOException {
        int most = ChatCommand.MAX_MESSAGE_BYTES;
        TextReader reader =
                new TextReader(source, in, Optional.ofNullable(encoding).map(Encodings::named));
        byte[] text = new TextLines(reader, TextLines.End.LINE_FEED, most).rest();
        if (text.length > most) {
            throw Failure.usage(source + ": is longer than a message, which has at most " + most + " bytes");
        }
        return new String(text, StandardCharsets.UTF_8);
    }
}
