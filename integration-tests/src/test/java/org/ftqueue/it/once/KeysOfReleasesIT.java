package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.release.Releases;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The items that each release has stored have idempotency keys, which outlast an upgrade, a move and a restore. */
@Tag("release")
@Tag("data")
class KeysOfReleasesIT {
    private static final int PAGE = QueueCommand.Query.MAX_PAGE;

    @TempDir
    private Path files;

    /** CI takes the last release whose items have no time. */
    static Stream<Path> releases() {
        return Releases.files("left.zip").stream()
                .map(Path::getParent)
                .filter(release -> Tier.sized(release.endsWith("0.2.0"), true));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keysStay(Path release) throws IOException {
        try (FileSystem left = FileSystems.newFileSystem(release.resolve("left.zip"))) {
            FileTree.copy(left.getPath("/"), files);
        }
        boolean timed = Files.exists(files.resolve("records"));
        Path directory = files.resolve(timed ? "records" : "stopped");
        Path config = directory.resolve("cluster.yaml");
        String backup = files.resolve("new.ftqb").toString();
        ConfigPorts.renew(config);
        try (LocalCluster old = new LocalCluster(directory);
                LocalCluster restored = new LocalCluster(files.resolve("restored"))) {
            old.command("node", "readdress", "--id", "n1", "--yes", "--config", config.toString());
            old.start();
            Set<String> before = timed ? keys(old.client()) : Set.of();
            old.command("cluster", "upgrade");
            Set<String> keys = keys(old.client());
            assertThat(keys).isNotEmpty().allMatch(key -> key.endsWith("@0") != timed);
            assertThat(before).allMatch(keys::contains);

            old.command("queue", "create", "parked");
            for (QueueRef queue : queues(old.client())) {
                // An empty or paused queue refuses.
                old.client()
                        .submit(new QueueCommand.Move(queue, QueueRef.of(Label.of("parked")), 100))
                        .join();
            }
            old.command("backup", "create", backup);
            restored.start("--nodes", "1", "--from", backup, "--no-paused");

            assertThat(keys).allMatch(keys(restored.client())::contains);
            assertThat(restored.texts("idempotencyKey", "queue", "take", "parked"))
                    .singleElement()
                    .isIn(keys);
        }
    }

    private static List<QueueRef> queues(FtqClient client) {
        return client.listDetails("*", 0, PAGE).join().queues().stream()
                .map(QueueDetails::summary)
                .map(queue -> QueueRef.of(queue.id()))
                .toList();
    }

    private static Set<String> keys(FtqClient client) {
        Set<String> keys = new HashSet<>();
        for (QueueRef queue : queues(client)) {
            Optional<ItemPage.Cursor> from = Optional.empty();
            do {
                ItemPage page = client.items(queue, ItemFilter.ALL, from, PAGE).join();
                page.items().forEach(item -> keys.add(item.idempotencyKey()));
                from = page.next();
            } while (from.isPresent());
        }
        return keys;
    }
}
