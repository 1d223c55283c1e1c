package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PurgedSegmentsTest {
    private RaftDirectory directory;

    @BeforeEach
    void createSegments(@TempDir Path root) throws IOException {
        directory = new RaftDirectory(root.toRealPath());
        Files.createDirectories(directory.current());
        for (String name : List.of("log_0-9", "log_10-19", "log_20-29", "log_inprogress_30")) {
            Files.createFile(directory.current().resolve(name));
        }
    }

    @Test
    void theSegmentsOfAPurgeAreOpenUntilItEnds() throws IOException {
        CompletableFuture<Long> purge = new CompletableFuture<>();

        PurgedSegments.freeInBackground(directory, 25, () -> purge);

        assertThat(openFiles()).containsExactlyInAnyOrder("log_0-9", "log_10-19");
        purge.complete(19L);
        await().until(() -> openFiles().isEmpty());
    }

    @Test
    void aPurgeThatFailsKeepsNoFile() {
        PurgedSegments.freeInBackground(directory, 25, () -> CompletableFuture.failedFuture(new IOException("disk")));
        assertThatIllegalStateException()
                .isThrownBy(() -> PurgedSegments.freeInBackground(directory, 25, () -> {
                    throw new IllegalStateException("closed");
                }));

        await().until(() -> openFiles().isEmpty());
    }

    private List<String> openFiles() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    Path file = Files.readSymbolicLink(descriptor);
                    if (file.startsWith(directory.current())) {
                        names.add(file.getFileName().toString());
                    }
                } catch (NoSuchFileException closedMeanwhile) {
                    // It is not open.
                }
            }
        }
        return names;
    }
}
