package org.ftqueue.it.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The backup of each earlier release is restored, and has the same answers. */
@Tag("data")
class BackupsOfReleasesIT extends RecordedAnswers {
    static Stream<Arguments> backupsOfClusters() {
        return Stream.of("secured", "records", "jobs", "tenants", "converting", "checkpoints", "serials")
                .flatMap(cluster -> releasesWith(cluster + ".txt").map(release -> Arguments.of(release, cluster)));
    }

    /** A backup has the rights and keys, and no certificates. */
    @ParameterizedTest
    @MethodSource("backupsOfClusters")
    void aBackupOfEachKindOfDataIsRestored(Path release, String cluster) throws IOException {
        unpack(release);
        Path config = Files.createDirectories(files.resolve("restored")).resolve("cluster.yaml");
        ConfigPorts.renew(Files.copy(files.resolve(cluster).resolve("cluster.yaml"), config));
        if (cluster.equals("secured")) {
            FileTree.copy(files.resolve("secured/certs"), files.resolve("restored/certs"));
        }
        ftq.done(
                "backup",
                "restore",
                files.resolve(cluster + ".ftqb").toString(),
                "--id=n1",
                "--config=" + config,
                "--no-paused");
        restartNode("restored");

        repeat(release, cluster, "restored");
    }

    /** The backup was made when the first cluster was stopped. */
    @ParameterizedTest
    @MethodSource("releases")
    void aBackupIsRestored(Path release) throws IOException {
        unpack(release);
        start("restored", "local", "--nodes 1 --no-paused --from " + quoted("backup.ftqb"));
        repeat(release, "stopped", "restored");
    }
}
