package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.text.TextReader;

/**
 * With which certificate or access key clusters were chosen that are known by their addresses. A file with a line for each:
 * addresses, the paths of certificate, access key, private key and authority, and the name of the cluster, with tabs between them.
 */
final class KnownCertificates {
    /** As many as clusters are remembered. */
    private static final int MOST = 50;

    private final Path file;

    KnownCertificates(Path file) {
        this.file = file;
    }

    Credentials of(ClusterPlace place) {
        return lines().stream()
                .filter(line -> line.startsWith(place + "\t"))
                .map(line -> line.split("\t"))
                .map(fields -> new Credentials(
                        path(fields, 1), path(fields, 2), path(fields, 3), path(fields, 4), field(fields, 5)))
                .findFirst()
                .orElse(Credentials.NONE);
    }

    private static Optional<Path> path(String[] fields, int at) {
        return field(fields, at).map(Path::of);
    }

    private static Optional<String> field(String[] fields, int at) {
        return at < fields.length && !fields[at].isEmpty() ? Optional.of(fields[at]) : Optional.empty();
    }

    private static String text(Optional<Path> file) {
        return file.map(path -> path.toAbsolutePath().normalize().toString()).orElse("");
    }

    void remember(ClusterPlace place, Credentials credentials) {
        List<String> lines = new ArrayList<>(lines());
        lines.removeIf(line -> line.startsWith(place + "\t"));
        lines.add(
                0,
                String.join(
                        "\t",
                        place.toString(),
                        text(credentials.certificate()),
                        text(credentials.key()),
                        text(credentials.privateKey()),
                        text(credentials.authority()),
                        credentials.clusterName().orElse("")));
        try {
            Path next = file.resolveSibling(file.getFileName() + ".new");
            Files.write(next, lines.subList(0, Math.min(MOST, lines.size())));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw Failure.notKept(file, e);
        }
    }

    private List<String> lines() {
        try {
            return TextReader.readOwnFile(file).lines().toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
