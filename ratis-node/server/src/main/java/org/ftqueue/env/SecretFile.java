package org.ftqueue.env;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.UserSecret;

/** Creates and checks the file of a {@link UserSecret}, for a server that trusts it. */
final class SecretFile {
    private SecretFile() {}

    /**
     * Returns the secret in the file, which is created if it is missing. Safe for several processes at once. Blocks.
     *
     * @throws IOException if the file cannot be created, is damaged, or may be known to another user
     */
    static UserSecret open(Path file) throws IOException {
        if (!Files.exists(file)) {
            create(file.toAbsolutePath());
        }
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        // Only root can read another user's private file, as after sudo with the same home directory.
        boolean foreign = System.getProperty("user.name").equals("root")
                && !attributes.owner().getName().equals("root");
        if (foreign) {
            throw new IOException(
                    file + " belongs to another user; set HOME or XDG_STATE_HOME to root's own directory");
        } else if (!PosixFilePermissions.toString(attributes.permissions()).endsWith("------")) {
            throw new IOException(file + " is open to other users; remove it, and start again");
        }
        return UserSecret.read(file)
                .orElseThrow(() -> new IOException(file + " is unreadable or damaged; remove it, and start again"));
    }

    private static void create(Path file) throws IOException {
        Path directory = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        // A temporary file has the mode 0600 from its creation.
        Path draft = Files.createTempFile(directory, ".secret", ".new");
        try {
            UserSecret secret = UserSecret.of(Randomness.system().bytes(UserSecret.RANDOM_BYTES));
            Files.writeString(draft, secret.text() + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            // Unlike a rename, a link replaces nothing.
            Files.createLink(file, draft);
        } catch (FileAlreadyExistsException anotherNodeWasFirst) {
            // Its secret counts.
        } finally {
            Files.delete(draft);
        }
    }
}
