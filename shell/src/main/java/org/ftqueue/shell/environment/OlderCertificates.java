package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.text.TextReader;

/**
 * Reads the file {@code certificates}, in which releases up to 0.9.0 kept the credentials of clusters that were chosen by address. Each
 * line has the addresses and then {@link #COLUMNS}, with tabs between them.
 */
final class OlderCertificates {
    private static final List<ContextFile.Key> COLUMNS = List.of(
            ContextFile.Key.CERTIFICATE_FILE,
            ContextFile.Key.ACCESS_KEY_FILE,
            ContextFile.Key.PRIVATE_KEY_FILE,
            ContextFile.Key.AUTHORITY_FILE,
            ContextFile.Key.CLUSTER);

    private OlderCertificates() {}

    /**
     * Returns the context of the cluster at these addresses.
     *
     * @throws IllegalArgumentException if they are no addresses
     */
    static ContextFile contextOf(String addresses, Path file) {
        ContextFile context = ContextFile.of(NodeAddress.parseList(addresses));
        for (String line : lines(file)) {
            String[] fields = line.split("\t", -1);
            for (int i = 1; fields[0].equals(addresses) && i < fields.length && i <= COLUMNS.size(); i++) {
                context = context.with(COLUMNS.get(i - 1), fields[i]);
            }
        }
        return context;
    }

    private static List<String> lines(Path file) {
        try {
            return TextReader.readOwnFile(file).lines().toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
