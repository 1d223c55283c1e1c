package org.ftqueue.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.TlsFiles;

/**
 * How the nodes of a cluster prove who they are.
 *
 * @param files as the configuration names them; the certificate may be a directory with the files of each node
 * @param mode  who else is served
 */
public record TlsConfig(TlsFiles files, Mode mode) {

    /** Whether TLS is a must. */
    public enum Mode {
        REQUIRED,
        /** Connections without TLS are taken as well: while a cluster changes to TLS. */
        OPTIONAL;

        /** As the configuration file has it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** For one file that has everything, or a directory. */
    public TlsConfig(Path certificate, Mode mode) {
        this(TlsFiles.of(certificate), mode);
    }

    /** The files of this node. In a directory, ID.pem comes first, then the subdirectory ID, then tls.crt. Looks at the disk. */
    public TlsFiles filesOf(NodeId id) {
        PemSource certificate = files.certificate()
                .path()
                .filter(Files::isDirectory)
                .map(directory -> PemSource.file(inDirectory(directory, id)))
                .orElse(files.certificate());
        return new TlsFiles(certificate, files.key(), files.authority()).resolved();
    }

    private static Path inDirectory(Path directory, NodeId id) {
        Path file = directory.resolve(id + ".pem");
        return Stream.of(directory.resolve(id.value()), directory)
                .filter(each -> !Files.exists(file) && Files.exists(each.resolve(TlsFiles.CERTIFICATE)))
                .findFirst()
                .orElse(file);
    }
}
