package org.ftqueue.env;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Who may use files that hold the state of a cluster: their owner, and nobody else. They stay that owner's when the superuser
 * writes them. On systems without owners and permissions as POSIX has them, nothing of this happens.
 */
public final class FileAccess {
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("------rwx");

    private FileAccess() {}

    /** To create a file with, or a directory if {@code directory} is set, that only its owner can use. */
    static FileAttribute<?>[] ownerOnly(Path path, boolean directory) {
        return posix(path).isPresent()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(directory ? "rwx------" : "rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    /**
     * Makes the directory if there is none, for the owner of the one above it, and what is missing above that. What is there
     * stays as it is.
     */
    public static void createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path above = directory.toAbsolutePath().getParent();
        Files.createDirectories(above);
        Files.createDirectory(directory, ownerOnly(directory, true));
        give(directory, above);
    }

    /** Forbids it to those who are neither its owner nor in its group, if this process may. */
    public static void closeToOthers(Path path) throws IOException {
        Optional<PosixFileAttributeView> view = posix(path);
        if (view.isPresent()) {
            Set<PosixFilePermission> allowed =
                    new HashSet<>(view.get().readAttributes().permissions());
            if (allowed.removeAll(OTHERS)) {
                ifAllowed(() -> view.get().setPermissions(allowed));
            }
        }
    }

    /** Gives all that is below the path, and itself, the owner and the group of the model, if this process may. */
    public static void give(Path tree, Path model) throws IOException {
        Optional<PosixFileAttributeView> view = posix(model);
        if (view.isEmpty()) {
            return;
        }
        PosixFileAttributes wanted = view.get().readAttributes();
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                PosixFileAttributeView given =
                        posix(file, LinkOption.NOFOLLOW_LINKS).orElseThrow();
                PosixFileAttributes now = given.readAttributes();
                if (!now.owner().equals(wanted.owner())) {
                    ifAllowed(() -> given.setOwner(wanted.owner()));
                }
                if (!now.group().equals(wanted.group())) {
                    ifAllowed(() -> given.setGroup(wanted.group()));
                }
            }
        }
    }

    /** Makes a file that is to take the place of another one as that is; if there is none, only its directory's owner's. */
    static void resemble(Path written, Path replaced) throws IOException {
        if (!Files.exists(replaced)) {
            give(written, replaced.getParent());
            return;
        }
        give(written, replaced);
        Optional<PosixFileAttributeView> view = posix(replaced);
        if (view.isPresent()) {
            Files.setPosixFilePermissions(written, view.get().readAttributes().permissions());
        }
    }

    private static Optional<PosixFileAttributeView> posix(Path path, LinkOption... links) {
        return Optional.ofNullable(Files.getFileAttributeView(path, PosixFileAttributeView.class, links));
    }

    private interface Change {
        void make() throws IOException;
    }

    /** Only the superuser gives files away. Whoever else may not has made them for itself. */
    private static void ifAllowed(Change change) throws IOException {
        try {
            change.make();
        } catch (FileSystemException notAllowed) {
            // stays as it is
        }
    }
}
