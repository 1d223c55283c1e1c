package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;

/**
 * The file {@code installed.txt} beside a node's configuration: the nodes that were installed on this machine, the current one last. It is
 * not on the data's disk, so it remembers that the machine has had its chance to found a cluster.
 */
record Installations(Path file, List<Entry> entries) {
    static final String FILE = "installed.txt";

    private static final String HEADING = "# FTQueue installations, format 1";
    private static final Pattern LINE = Pattern.compile("(n[1-9][0-9]{0,3})\t([0-9a-f-]{36})");

    /** @param authority stands for the cluster, since two clusters can have the same name */
    record Entry(NodeId node, UUID authority) {}

    /** Returns a digest of the CA's public key, which a renewal keeps. */
    static UUID digest(X509Certificate authority) {
        return UUID.nameUUIDFromBytes(authority.getPublicKey().getEncoded());
    }

    static Installations in(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return new Installations(
                file,
                OwnFiles.readList(file, HEADING, LINE).stream()
                        .map(line -> new Entry(NodeId.parse(line.group(1)), UUID.fromString(line.group(2))))
                        .toList());
    }

    Optional<Entry> current() {
        return entries.stream().reduce((earlier, later) -> later);
    }

    /** Writes the file, with this entry as the current one. */
    void add(Entry entry) throws IOException {
        List<Entry> all = new ArrayList<>(entries);
        all.remove(entry);
        all.add(entry);
        OwnFiles.writePublic(
                file,
                all.stream()
                        .map(each -> each.node() + "\t" + each.authority() + "\n")
                        .collect(Collectors.joining("", HEADING + "\n", "")));
    }
}
