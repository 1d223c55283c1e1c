package org.ftqueue.shell.command.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.tls.AccessKey;

/**
 * The files of one invitation.
 *
 * @param forPrometheus whether the key and the CA's certificate also get files of their own, since Prometheus reads no context
 */
record InvitationFiles(Path context, boolean forPrometheus) {

    /** Returns the context first. */
    List<Path> all() {
        return forPrometheus ? List.of(context, beside(".key"), beside(".crt")) : List.of(context);
    }

    private Path beside(String extension) {
        String name = context.getFileName().toString();
        return context.resolveSibling(name.replaceFirst("\\.context$", "") + extension);
    }

    /** Fails unless the context could be a file in an existing directory. */
    void requirePlace() {
        Failure.refuseDirectory(context);
        Path directory = context.toAbsolutePath().resolveSibling("");
        if (Files.exists(context) && !Files.isRegularFile(context)) {
            throw Failure.configuration(context + " is a pipe or a device; write the invitation to a file");
        } else if (!Files.isDirectory(directory)) {
            throw Failure.configuration("there is no directory " + directory + " to write to");
        }
    }

    /** Returns the key of an earlier invitation of this client; empty if there is none. Fails if other files are in the way. */
    Optional<AccessKey> earlierKey(String cluster, String client) {
        Optional<Path> existing = all().stream().filter(Files::exists).findFirst();
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(keyInContext(cluster, client)
                .orElseThrow(() -> Failure.configuration(existing.get() + " exists, and is no invitation of '" + client
                        + "' to cluster " + cluster + "; choose another file, or delete it")));
    }

    private Optional<AccessKey> keyInContext(String cluster, String client) {
        try {
            return Optional.of(ContextFile.read(context))
                    .filter(file -> file.get(ContextFile.Key.CLUSTER).equals(Optional.of(cluster))
                            && file.get(ContextFile.Key.IDENTITY).equals(Optional.of(client)))
                    .flatMap(file -> file.get(ContextFile.Key.ACCESS_KEY))
                    .map(AccessKey::parse);
        } catch (IOException noContext) {
            return Optional.empty();
        }
    }

    void write(ContextFile content, AccessKey key) throws IOException {
        content.write(context);
        if (forPrometheus) {
            String text = content.text();
            byte[] line = (key.text() + "\n").getBytes(StandardCharsets.UTF_8);
            DurableFiles.replaceForOwner(
                    beside(".key.new").toAbsolutePath(), beside(".key").toAbsolutePath(), out -> out.write(line));
            Files.writeString(beside(".crt"), text.substring(text.indexOf("-----BEGIN ")));
        }
    }
}
