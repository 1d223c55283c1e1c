package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import org.ftqueue.internal.text.ShellWord;

/**
 * A directory that this user must be able to write, now or when it is made.
 *
 * @param name    of the check
 * @param subject whose directory it is
 * @param user    who runs this
 */
record DataDirectoryCheck(String name, String subject, Path directory, String user) implements Check {

    @Override
    public List<Finding> examine() throws IOException {
        if (!Files.exists(directory)) {
            Path parent = Directories.existing(directory);
            return List.of(
                    Files.isDirectory(parent) && Files.isWritable(parent)
                            ? ok(directory + " does not exist yet and can be created")
                            : failed(
                                    directory + " does not exist, and " + parent + " cannot be written by " + user,
                                    "create the directory and chown it to the user that runs the node"));
        }
        if (!Files.isDirectory(directory)) {
            return List.of(failed(directory + " is not a directory", "move it away, or choose another directory"));
        }
        if (!Files.isWritable(directory) || !Files.isExecutable(directory)) {
            return List.of(failed(
                    directory + " cannot be written by " + user + "; it belongs to " + owner(),
                    "chown it to the user that runs the node, or run this as that user"));
        }
        return List.of(judge());
    }

    private Finding judge() throws IOException {
        if (!owner().equals(user)) {
            return warning(
                    directory + " belongs to " + owner() + ", not to " + user,
                    "run nodes as " + owner() + ", or chown the directory");
        }
        if (permissions().contains(PosixFilePermission.OTHERS_WRITE)) {
            return warning(directory + " can be written by every user", "chmod o-w " + ShellWord.of(directory));
        }
        String readers = permissions().contains(PosixFilePermission.OTHERS_READ) ? "; every user may look into it" : "";
        return ok(directory + " can be written" + readers);
    }

    private String owner() throws IOException {
        return Files.getOwner(directory).getName();
    }

    /** Empty where files have none of this kind. */
    private Set<PosixFilePermission> permissions() throws IOException {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.getPosixFilePermissions(directory)
                : Set.of();
    }
}
