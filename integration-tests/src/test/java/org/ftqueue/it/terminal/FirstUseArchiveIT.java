package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code bin/ftq} makes and uses a CDS archive. Java is a script here; {@link ClassArchiveIT} has the real one. */
class FirstUseArchiveIT {
    private static final Ended WITHOUT = new Ended(0, "without\n", "");
    private static final Ended WITH = new Ended(0, "with\n", "");

    /** A dump notes the pid of its script, and lasts as long as the file "hold" exists. */
    private static final String JAVA = """
            case "$*" in
              *-Xshare:dump*)
                echo archive >classes.jsa
                echo $PPID >>"$JAVA_HOME/dumps"
                while [ -e "$JAVA_HOME/hold" ]; do sleep 0.1; done ;;
              *SharedArchiveFile*) echo with ;;
              *) echo without ;;
            esac
            """;

    @TempDir
    private Path directory;

    private Path lib;
    private Path jar;
    private FtqCommand ftq;

    @BeforeEach
    void install() throws IOException {
        Distribution own = LinkedDistribution.in(directory.resolve("with space"), name -> false);
        lib = own.home().resolve("lib");
        Files.copy(
                Distribution.ofSystemProperty().home().resolve("lib/make-class-archive"),
                lib.resolve("make-class-archive"));
        jar = Files.writeString(lib.resolve("shell-1.jar"), "first");
        program("java", JAVA);
        // Beside other tests, a process of low priority would starve.
        program("nice", "exec \"$@\"");
        chooseJava("17.0.1");
        Files.createFile(directory.resolve("dumps"));
        ftq = new FtqCommand(own, UserEnvironment.at(directory.resolve("missing")), "")
                .with("JAVA_HOME", directory.toString())
                .with("PATH", directory.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
    }

    @Test
    void onlyAJavaThatKnowsTheOptionIsAllowedToSetFinalFields() throws IOException {
        program("java", "echo \"$*\"");
        FtqCommand plain = ftq.with("FTQ_CDS", "off");
        chooseJava("25.0.2");
        assertThat(plain.run("version").out()).doesNotContain("final-field");
        chooseJava("26");
        assertThat(plain.run("version").out()).contains(" --enable-final-field-mutation=ALL-UNNAMED ");
    }

    @Test
    void concurrentCommandsMakeOneArchiveAndNoPipeWaitsForIt() throws IOException {
        Path hold = Files.createFile(directory.resolve("hold"));
        assertThat(ftq.shell("umask 0; for i in {1..8}; do ftq version 2>&1 7>&1 42>&1 & done | cat"))
                .isEqualTo(new Ended(0, WITHOUT.out().repeat(8), ""));
        Files.delete(hold);

        awaitArchive();
        assertThat(dumps()).hasSize(1);
        assertThat(Files.getPosixFilePermissions(archive())).isEqualTo(PosixFilePermissions.fromString("r--r--r--"));
        assertThat(directory.resolve("missing")).doesNotExist();
        assertThat(ftq.with("FTQ_CDS", "use").run()).isEqualTo(WITH);
        assertThat(ftq.with("FTQ_CDS", "off").run()).isEqualTo(WITHOUT);
    }

    @Test
    void anotherJavaOrJarGetsANewArchiveAndTwoAreKept() throws IOException {
        useFirst();
        chooseJava("25");
        useFirst();
        chooseJava("17.0.1");
        assertThat(ftq.run()).isEqualTo(WITH);

        FileTime built = Files.getLastModifiedTime(jar);
        Files.setLastModifiedTime(Files.writeString(jar, "other"), built);
        useFirst();
        age(jar);
        useFirst();
        assertThat(files(".jsa")).hasSize(2);
    }

    @Test
    void aKilledRunIsRepeatedAfterAnHour() throws IOException {
        Path hold = Files.createFile(directory.resolve("hold"));
        String pid = beginDump();
        Path work = Path.of("/proc", pid, "cwd").toRealPath();
        assertThat(ftq.shell("kill -9 " + pid).code()).isZero();
        Files.delete(hold);
        assertThat(ftq.run()).isEqualTo(WITHOUT);

        age(work);
        age(files(".log").get(0));
        useFirst();
        assertThat(dumps()).hasSize(2);
        assertThat(work).doesNotExist();
    }

    @Test
    void aBuildDuringTheDumpLeavesNoArchive() throws IOException {
        Path hold = Files.createFile(directory.resolve("hold"));
        beginDump();
        Files.writeString(jar, "other");
        Files.delete(hold);

        awaitFailure("a jar has changed");
    }

    @Test
    void theLastSpaceOfADiskStaysFree() throws IOException {
        program("df", "echo '/dev/a disk 1000000 900000 100000 90% /'");
        assertThat(ftq.run()).isEqualTo(WITHOUT);

        awaitFailure("less than 512 MiB free");
    }

    @Test
    void anArchiveThatOthersMayWriteIsNotUsed() throws IOException {
        useFirst();
        for (String mode : List.of("r--rw-r--", "r--r--rw-")) {
            Files.setPosixFilePermissions(archive(), PosixFilePermissions.fromString(mode));
            assertThat(ftq.run()).isEqualTo(WITHOUT);
        }
    }

    @Test
    void aNodeMakesNoneAndACommandCanBeToldSo() throws IOException {
        assertThat(ftq.run("node", "start")).isEqualTo(WITHOUT);
        assertThat(ftq.with("FTQ_CDS", "use").run()).isEqualTo(WITHOUT);
        assertThat(ftq.with("FTQ_CDS", "off").run()).isEqualTo(WITHOUT);
        assertThat(ftq.with("FTQ_CDS", "no").run())
                .isEqualTo(new Ended(7, "", "ftq: FTQ_CDS must be off, use or empty\n"));
        assertThat(files(".log")).isEmpty();
    }

    @Test
    @NeedsRoot
    void nothingIsWrittenIntoTheDirectoryOfAnotherUser() throws IOException {
        Files.setAttribute(lib, "unix:uid", 65_534);
        assertThat(ftq.run()).isEqualTo(WITHOUT);
        assertThat(files(".log")).isEmpty();
    }

    private void useFirst() {
        assertThat(ftq.run()).isEqualTo(WITHOUT);
        awaitArchive();
    }

    private String beginDump() {
        assertThat(ftq.run()).isEqualTo(WITHOUT);
        return await().until(this::dumps, pids -> !pids.isEmpty()).get(0);
    }

    private void awaitArchive() {
        await().until(archive().toFile()::exists);
        assertThat(ftq.run()).isEqualTo(WITH);
    }

    private void awaitFailure(String reason) throws IOException {
        Path log = files(".log").get(0);
        await().until(() ->
                Files.readString(log).contains(reason) && files(".part").isEmpty());
        assertThat(files(".jsa")).isEmpty();
    }

    private Path archive() {
        return Path.of(ftq.with("FTQ_CDS", "path").run().out().strip());
    }

    private List<String> dumps() throws IOException {
        return Files.readAllLines(directory.resolve("dumps"));
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(lib)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    private static void age(Path file) throws IOException {
        Files.setLastModifiedTime(
                file, FileTime.from(Files.getLastModifiedTime(file).toInstant().minus(Duration.ofHours(2))));
    }

    private void chooseJava(String version) throws IOException {
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(directory.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
