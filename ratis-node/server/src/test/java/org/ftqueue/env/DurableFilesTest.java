package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.ftqueue.NeedsRoot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever could use a file before still can, whoever writes it, and nobody else. */
class DurableFilesTest {
    private static final int SOMEBODY = 12_345;

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("file");
    }

    private void replace() throws IOException {
        DurableFiles.replace(
                directory.resolve("file.new"), file, out -> out.write("new".getBytes(StandardCharsets.UTF_8)));
    }

    private static void giveAway(Path path) throws IOException {
        Files.setAttribute(path, "unix:uid", SOMEBODY);
        Files.setAttribute(path, "unix:gid", SOMEBODY);
    }

    private static String access(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path)) + " "
                + Files.getAttribute(path, "unix:uid") + " " + Files.getAttribute(path, "unix:gid");
    }

    @Test
    @NeedsRoot
    void aFileOfAnotherUserStaysTheirs() throws IOException {
        giveAway(Files.createFile(file));
        aFileIsReplacedByOneForTheSamePeople();
    }

    @Test
    @NeedsRoot
    void aNewFileInTheDirectoryOfAnotherUserIsTheirs() throws IOException {
        giveAway(directory);
        aNewFileIsForTheOwnerOfItsDirectory();
    }

    @Test
    void aFileIsReplacedByOneForTheSamePeople() throws IOException {
        Files.writeString(file, "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        String before = access(file);
        replace();
        assertThat(file).hasContent("new");
        assertThat(access(file)).isEqualTo(before);
    }

    @Test
    void aNewFileIsForTheOwnerOfItsDirectory() throws IOException {
        replace();
        assertThat(access(file)).isEqualTo("rw------- " + access(directory).substring("rwxrwxrwx ".length()));
    }

    @Test
    void whatIsForItsWriterOnlyIsSoAlthoughOthersCouldReadTheOneBefore() throws IOException {
        Files.writeString(file, "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        DurableFiles.replaceForOwner(directory.resolve("file.new"), file, out -> out.write(1));
        assertThat(access(file)).startsWith("rw------- ");
    }

    @Test
    void whatTheDiskDoesNotTakeIsNamed() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(this::replace)
                    .isInstanceOf(FileSystemException.class)
                    .hasMessageStartingWith(file.toString());
        } finally {
            Thread.interrupted();
        }
    }
}
