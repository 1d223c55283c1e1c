package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An archive of classes makes {@code ftq} quicker and changes nothing else. */
@Tag("release")
@Tag("packages")
class ClassArchiveIT {
    private static final Distribution INSTALLED = Distribution.ofSystemProperty();

    private Path directory;

    @BeforeEach
    void makeDirectory() throws IOException {
        directory = Files.createTempDirectory("ftq-it-");
    }

    @AfterEach
    void deleteDirectory() {
        FileTree.delete(directory);
    }

    @Test
    void ftqUsesWhatTheScriptMade() {
        assertThat(ClassArchive.of(INSTALLED)).isPresent();
        assertThat(loaded(INSTALLED)).contains("org.ftqueue.shell.Ftq source: shared objects file");
    }

    @Test
    void nothingIsSaidOfOneThatIsDamagedOrForOtherJars() throws IOException {
        Path made = ClassArchive.of(INSTALLED).orElseThrow();
        Distribution other = LinkedDistribution.in(directory.resolve("other"), jar -> true);
        Path archive = archiveOf(other);
        String version = ftq(INSTALLED).run("--version").out();
        for (long size : new long[] {Files.size(made), Files.size(made) / 2, 0}) {
            Files.deleteIfExists(archive);
            Files.copy(made, archive);
            archive.toFile().setWritable(true);
            try (FileChannel channel = FileChannel.open(archive, StandardOpenOption.WRITE)) {
                channel.truncate(size);
            }
            assertThat(ftq(other).run("--version")).isEqualTo(new Ended(0, version, ""));
        }
    }

    /** Java itself would run without any archive then, which takes longer than with its own. */
    @Test
    void oneFromBeforeAJarWasReplacedIsNotUsed() throws IOException {
        Distribution other = LinkedDistribution.in(directory.resolve("other"), jar -> true);
        Files.copy(ClassArchive.of(INSTALLED).orElseThrow(), archiveOf(other));
        Path jar = other.jars("shell").get(0);
        Files.copy(Files.move(jar, directory.resolve("taken out")), jar);
        assertThat(loaded(other))
                .contains("org.ftqueue.shell.Ftq source: file:", "java.lang.Object source: shared objects file");
    }

    private Path archiveOf(Distribution distribution) {
        return Path.of(ftq(distribution).with("FTQ_CDS", "path").run().out().strip());
    }

    private String loaded(Distribution distribution) {
        return ftq(distribution)
                .with("FTQ_CLI_OPTS", "-Xlog:class+load")
                .run("--version")
                .out();
    }

    private FtqCommand ftq(Distribution distribution) {
        return new FtqCommand(distribution, UserEnvironment.at(directory), "");
    }
}
