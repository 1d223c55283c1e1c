package org.ftqueue.shell.command.queue.repair;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;

/** Lets the user change a body in a temporary file that only they can read. The editor is chosen as Git does. */
record BodyEditor(Invocation shell) {
    /** Blocks until the editor ends, and passes the changed body on. If that fails, the file stays, and the failure names it. */
    ExitCode edit(byte[] body, Function<byte[], ExitCode> send) throws IOException, InterruptedException {
        if (!Arrays.equals(Item.of(Item.text(body)), body)) {
            throw Failure.usage("the body is not text, and an editor could damage it; use --body-file");
        }
        String editor = editor();
        Path file = Files.createTempFile(
                shell.temporaryDirectory(), "ftq-body-", Item.text(body).startsWith("{") ? ".json" : ".txt");
        boolean kept = false;
        try {
            byte[] edited = changed(editor, file, body);
            try {
                return send.apply(edited);
            } catch (Failure failure) {
                kept = true;
                throw failure.because(failure.getMessage() + "; your text is in " + file + ", for --body-file");
            }
        } finally {
            if (!kept) {
                Files.deleteIfExists(file);
            }
        }
    }

    private String editor() {
        return Stream.of("VISUAL", "EDITOR")
                .map(name -> shell.environment().variables().getOrDefault(name, ""))
                .filter(command -> !command.isBlank())
                .findFirst()
                .or(() -> Optional.of("vi").filter(any -> shell.canAsk()))
                .orElseThrow(
                        () -> Failure.usage("--edit needs a terminal, or a program in EDITOR; or use --body-file"));
    }

    private static byte[] changed(String editor, Path file, byte[] body) throws IOException, InterruptedException {
        Files.write(file, body);
        Process process = ChildProcesses.builder(List.of("sh", "-c", editor + " \"$1\"", "sh", file.toString()))
                .inheritIO()
                .start();
        try {
            if (process.waitFor() != 0) {
                throw new Failure(
                        ExitCode.REJECTED,
                        "the editor '" + editor + "' exited with code " + process.exitValue()
                                + ", so nothing was retried");
            }
        } finally {
            process.destroy();
        }
        byte[] edited;
        try (InputStream in = Files.newInputStream(file)) {
            edited = in.readNBytes(Item.MAX_BYTES + 2);
        }
        // Most editors end the last line.
        if (endsLine(edited) && !endsLine(body) && edited.length == Files.size(file)) {
            boolean addedReturn = edited.length > 1
                    && edited[edited.length - 2] == '\r'
                    && (body.length == 0 || body[body.length - 1] != '\r');
            edited = Arrays.copyOf(edited, edited.length - (addedReturn ? 2 : 1));
            Files.write(file, edited);
        }
        if (edited.length == 0 || Arrays.equals(edited, body)) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "the body is " + (edited.length == 0 ? "empty" : "unchanged") + ", so nothing was retried");
        }
        return edited;
    }

    private static boolean endsLine(byte[] text) {
        return text.length > 0 && text[text.length - 1] == '\n';
    }
}
