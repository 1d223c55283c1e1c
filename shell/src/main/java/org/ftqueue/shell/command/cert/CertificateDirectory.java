package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.PemSource;

/** Where an authority keeps its key, and a file for each node and client that it certified. */
record CertificateDirectory(Path path) {
    static final String AUTHORITY = "authority";

    static final String SUFFIX = ".pem";

    private static final Path USUAL = Path.of("certs");

    /** That of {@code --dir}. */
    static CertificateDirectory of(Invocation shell) {
        return new CertificateDirectory(shell.options().directory().orElse(USUAL));
    }

    /** What a suggested command needs to mean this directory. */
    private String option() {
        return path.equals(USUAL) ? "" : " --dir " + ShellWord.of(path);
    }

    /** Of that node or client. */
    Path file(String name) {
        return path.resolve(name + SUFFIX);
    }

    /** Writes the file of a new CA, node or client, and keeps the {@link IssuedCertificates}. */
    Path write(String name, CertifiedKey identity) throws IOException {
        FileAccess.createDirectory(path);
        if (!name.equals(AUTHORITY)) {
            IssuedCertificates.add(path, identity.certificate(), certificateIn(file(name)));
        } else if (files().isEmpty()) {
            IssuedCertificates.begin(path);
        }
        return replace(file(name), identity.pem());
    }

    private static Optional<X509Certificate> certificateIn(Path file) {
        try {
            return PemContent.read(PemSource.file(file)).certificates().stream().findFirst();
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    /** All that are there, the authority's first. */
    List<Path> files() throws IOException {
        if (!Files.isDirectory(path)) {
            throw Failure.configuration(
                    "there is no directory " + path + "; 'ftq cert init" + option() + "' makes one");
        }
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, "*" + SUFFIX)) {
            entries.forEach(files::add);
        }
        Path authority = file(AUTHORITY);
        files.sort(
                Comparator.comparing((Path file) -> !file.equals(authority)).thenComparing(Comparator.naturalOrder()));
        return files;
    }

    CertificateAuthority authority() throws IOException {
        Path file = file(AUTHORITY);
        if (!Files.exists(file) && Files.isDirectory(path) && !files().isEmpty()) {
            throw Failure.configuration(path + " has certificates, but not the key of their CA; copy it back to " + file
                    + ", or ask the issuing CA");
        } else if (!Files.exists(file)) {
            throw Failure.configuration("there is no CA in " + path + "; 'ftq cert init" + option() + "' makes one");
        }
        IdentityFile identity = IdentityFile.read(file);
        if (!isAuthority(identity.certificate())) {
            throw Failure.configuration("the certificate in " + file + " is not a CA certificate that may sign others");
        }
        try {
            return new CertificateAuthority(certified(identity));
        } catch (IllegalArgumentException e) {
            throw Failure.configuration(file + ": " + e.getMessage());
        }
    }

    static boolean isAuthority(X509Certificate certificate) {
        return certificate.getBasicConstraints() >= 0;
    }

    static CertifiedKey certified(IdentityFile identity) {
        List<X509Certificate> chain = new ArrayList<>(identity.chain());
        identity.authorities().stream()
                .filter(authority -> !chain.contains(authority))
                .forEach(chain::add);
        return new CertifiedKey(identity.key(), chain);
    }

    /** Refuses to write where something is. */
    void requireFree(List<String> names, boolean force) {
        for (String name : names) {
            if (!force && Files.exists(file(name))) {
                throw Failure.configuration(file(name) + " already exists; 'ftq cert renew " + ShellWord.of(file(name))
                        + option() + "' renews it, and --force overwrites it");
            }
        }
    }

    /** Only the directory's owner can use a new file. One that is replaced stays usable by whoever could use it. */
    Path write(String fileName, String text) throws IOException {
        FileAccess.createDirectory(path);
        return replace(path.resolve(fileName), text);
    }

    /** In one step: who reads the file meanwhile gets the old one or the new one. */
    static Path replace(Path file, String text) throws IOException {
        // A link stays one.
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        DurableFiles.replace(
                target.resolveSibling("." + target.getFileName() + ".new"),
                target,
                out -> out.write(text.getBytes(StandardCharsets.US_ASCII)));
        return file;
    }
}
