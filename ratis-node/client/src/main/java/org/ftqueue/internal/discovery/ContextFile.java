package org.ftqueue.internal.discovery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;

/**
 * A context: the addresses of a cluster and an identity there, in one text. Lines of {@code key: value} come first, and PEM blocks
 * follow. {@link Tls} reads certificates and the access key from the same file, and so follows a renewal. Immutable; holds secrets,
 * which no message quotes.
 */
public final class ContextFile {
    /** The longest file that is read. */
    public static final int MAX_BYTES = 1 << 16;

    /** What the name of a remembered context may be. It is part of a file's name, and is never an address or a path. */
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,127}");

    private static final String FORMAT = "1";
    private static final String BEGIN = "-----BEGIN ";

    /** The lines of the file, in their order. A reader skips lines with other keys. */
    public enum Key {
        FTQ_CONTEXT,
        CLUSTER,
        IDENTITY,
        ADDRESSES,
        ACCESS_KEY,
        /** This and the following keys are only in the files that ftq remembers. */
        CERTIFICATE_FILE,
        PRIVATE_KEY_FILE,
        AUTHORITY_FILE,
        ACCESS_KEY_FILE,
        /** The cluster from which the members were learned. */
        CLUSTER_ID,
        /** The addresses that the members report. */
        MEMBERS,
        /** The members that have answered this machine at their own addresses. */
        REACHABLE,
        /** The directory of a cluster on this machine, from which ftq has written the other lines. */
        DIRECTORY,
        /** Present if {@code ftq local} has started the cluster. */
        LOCAL;

        private String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private boolean isRememberedOnly() {
            return compareTo(CERTIFICATE_FILE) >= 0;
        }
    }

    private final Map<Key, String> values;
    private final String pem;

    /** The file from which the secrets are read again; empty for a text, a pipe, or a context that was not written yet. */
    private final Optional<Path> file;

    private final Optional<String> name;

    private ContextFile(Map<Key, String> values, String pem) {
        this(values, pem, Optional.empty(), Optional.empty());
    }

    private ContextFile(Map<Key, String> values, String pem, Optional<Path> file, Optional<String> name) {
        this.name = name;
        this.values = values;
        this.pem = pem;
        this.file = file;
    }

    /** Returns a context without an identity, for a cluster without TLS. */
    public static ContextFile of(List<NodeAddress> addresses) {
        return new ContextFile(Map.of(Key.FTQ_CONTEXT, FORMAT), "").with(Key.ADDRESSES, NodeAddress.join(addresses));
    }

    /** Returns the context of a client with an access key, which trusts these CAs. */
    public static ContextFile ofKey(
            String cluster,
            String identity,
            List<NodeAddress> addresses,
            List<X509Certificate> authorities,
            AccessKey key) {
        StringBuilder pem = new StringBuilder();
        authorities.forEach(authority -> pem.append(pem(authority)));
        return ofCertificate(cluster, identity, addresses, pem.toString()).with(Key.ACCESS_KEY, key.text());
    }

    /**
     * Returns the context of a client with a certificate.
     *
     * @param pem the private key, its certificate and the CA's certificate, as in the file that {@code ftq cert client} writes
     */
    public static ContextFile ofCertificate(String cluster, String identity, List<NodeAddress> addresses, String pem) {
        Map<Key, String> values = of(addresses).with(Key.CLUSTER, cluster).with(Key.IDENTITY, identity).values;
        return new ContextFile(values, pem.substring(pem.indexOf(BEGIN)));
    }

    private static String pem(X509Certificate certificate) {
        try {
            String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded());
            return BEGIN + "CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("the CA's certificate cannot be written", e);
        }
    }

    /** Returns the file of the remembered context with this {@linkplain #NAME name}, below the state directory of ftq. */
    public static Path fileOf(Path state, String name) {
        return state.resolve("contexts").resolve(name + ".context");
    }

    /** Returns whether a value of {@code FTQ_CONTEXT} is the text of a context, and not a name or a path. */
    public static boolean isText(String value) {
        return value.contains(Key.FTQ_CONTEXT.word() + ":");
    }

    /**
     * Reads a file that was handed out. Such a file cannot make a client read other files. Blocks.
     *
     * @throws IOException if it cannot be read or is no context; one line that names the file
     */
    public static ContextFile read(Path file) throws IOException {
        return read(PemSource.file(file), Optional.empty());
    }

    /** As {@link #read(Path)}, for the text itself; the name stands for it in messages. */
    public static ContextFile parse(String name, String text) throws IOException {
        return read(PemSource.text(name, text), Optional.empty());
    }

    /** As {@link #read(Path)}, for the context that ftq remembers under a name, which may have all keys; empty if there is none. */
    public static Optional<ContextFile> remembered(Path state, String name) throws IOException {
        return NAME.matcher(name).matches() && Files.exists(fileOf(state, name))
                ? Optional.of(read(PemSource.file(fileOf(state, name)), Optional.of(name)))
                : Optional.empty();
    }

    private static ContextFile read(PemSource source, Optional<String> name) throws IOException {
        if (source.path().filter(Files::isDirectory).isPresent()) {
            throw new IOException(source + " is a directory, not a context file");
        }
        String text = source.text(MAX_BYTES);
        int blocks = text.contains(BEGIN) ? text.indexOf(BEGIN) : text.length();
        Map<Key, String> values = new EnumMap<>(Key.class);
        for (String line : text.substring(0, blocks).lines().map(String::strip).toList()) {
            for (Key key : Key.values()) {
                String start = key.word() + ":";
                if (!line.startsWith(start)) {
                    continue;
                }
                if (key.isRememberedOnly() && name.isEmpty()) {
                    throw new IOException(source + " has the line '" + start + "', which is only for the contexts that"
                            + " ftq remembers; give the name of the context, or remove the line");
                }
                if (values.put(key, line.substring(start.length()).strip()) != null) {
                    throw new IOException(source + " has the line '" + start + "' twice; a file holds one context");
                }
            }
        }
        values.values().removeIf(String::isEmpty);
        ContextFile context = new ContextFile(
                values,
                text.substring(blocks),
                source.path().filter(Files::isRegularFile).map(Path::toAbsolutePath),
                name);
        Optional<String> fault = context.fault();
        if (fault.isPresent()) {
            throw new IOException(source + " " + Secrets.hide(fault.get()));
        }
        return context;
    }

    private Optional<String> fault() {
        String again = "; copy the whole file again";
        if (get(Key.FTQ_CONTEXT).isEmpty()) {
            return Optional.of("is not a context, which begins with 'ftq-context: 1'; 'ftq invite' writes one");
        } else if (!get(Key.FTQ_CONTEXT).equals(Optional.of(FORMAT))) {
            return Optional.of("is a context of another format than " + FORMAT
                    + "; restore its line breaks, or upgrade this program");
        } else if (isText(pem)) {
            return Optional.of("has the line 'ftq-context:' twice; a file holds one context");
        } else if (pem.isEmpty()
                && get(Key.IDENTITY).or(() -> get(Key.ACCESS_KEY)).isPresent()) {
            return Optional.of("has no certificate" + again);
        } else if (!pem.isEmpty() && get(Key.ACCESS_KEY).isEmpty() && !pem.contains("PRIVATE KEY-----")) {
            return Optional.of("has neither an access key nor a private key" + again);
        }
        try {
            get(Key.ACCESS_KEY).ifPresent(AccessKey::parse);
            return addresses().isEmpty() && directory().isEmpty()
                    ? Optional.of("has no addresses" + again)
                    : Optional.empty();
        } catch (IllegalArgumentException wrong) {
            return Optional.of("is damaged: " + wrong.getMessage());
        }
    }

    /** Returns the name under which ftq remembers it; empty if it was given as a file or as text, or has been changed. */
    public Optional<String> name() {
        return name;
    }

    /** Returns the absolute path from which it was read; empty for text or a pipe, or if it has been changed. */
    public Optional<Path> file() {
        return file;
    }

    /** Returns the directory of its cluster; empty unless that is on this machine. */
    public Optional<Path> directory() {
        return get(Key.DIRECTORY).map(Path::of);
    }

    /** Returns the value of a line; empty if there is no such line. */
    public Optional<String> get(Key key) {
        return Optional.ofNullable(values.get(key));
    }

    /**
     * Returns a copy with this line, or without it if the value is empty.
     *
     * @throws IllegalArgumentException if the value is not one line
     */
    public ContextFile with(Key key, String value) {
        if (value.chars().anyMatch(Character::isISOControl) || value.contains(BEGIN)) {
            throw new IllegalArgumentException("the " + key.word() + " of a context must be one line of text");
        }
        Map<Key, String> changed = new EnumMap<>(values);
        changed.put(key, value);
        changed.values().removeIf(String::isEmpty);
        return new ContextFile(changed, pem);
    }

    /** Returns whether the identity is in this text, and not in other files. */
    public boolean holdsIdentity() {
        return !pem.isEmpty();
    }

    /** Returns the addresses of a line, without an identity. */
    public List<NodeAddress> addresses(Key key) {
        return get(key).map(NodeAddress::parseList).orElse(List.of());
    }

    /**
     * Returns the given addresses, then the reachable members. Another cluster counts as no answer at a member's address, and at that of
     * a local cluster, whose ports are free while it is stopped.
     */
    public List<NodeAddress> addresses() {
        List<NodeAddress> given = addresses(Key.ADDRESSES);
        Optional<UUID> id = get(Key.CLUSTER_ID).map(UUID::fromString);
        List<NodeAddress> all = new ArrayList<>();
        given.forEach(node -> all.add(get(Key.LOCAL).isPresent() ? node.inCluster(id) : node));
        for (NodeAddress member : addresses(Key.REACHABLE)) {
            if (!given.contains(member)) {
                all.add(member.inCluster(id));
            }
        }
        return all;
    }

    /**
     * Returns the {@linkplain #addresses() addresses} with the identity. Reads files.
     *
     * @throws IOException if a certificate or key cannot be used; one line that names the file
     */
    public List<NodeAddress> nodes() throws IOException {
        if (addresses().isEmpty()) {
            throw new IOException("the context has no addresses; 'ftq use' with its name says why");
        }
        Optional<Tls> identity = holdsIdentity() ? ownIdentity() : identityInOtherFiles();
        return addresses().stream().map(node -> node.as(identity)).toList();
    }

    private Optional<Tls> ownIdentity() throws IOException {
        PemSource own = file.map(PemSource::file).orElseGet(() -> PemSource.text("the context", pem));
        Optional<String> key =
                get(Key.ACCESS_KEY).map(text -> file.map(Path::toString).orElse(text));
        return ClientCredentials.identity(
                Optional.of(own), Optional.empty(), key.map(any -> own), key, get(Key.CLUSTER));
    }

    private Optional<Tls> identityInOtherFiles() throws IOException {
        try {
            return ClientCredentials.identity(
                    source(Key.CERTIFICATE_FILE),
                    source(Key.PRIVATE_KEY_FILE),
                    source(Key.AUTHORITY_FILE),
                    get(Key.ACCESS_KEY_FILE),
                    get(Key.CLUSTER));
        } catch (IllegalArgumentException noKey) {
            throw new IOException(get(Key.ACCESS_KEY_FILE).orElse("") + ": " + noKey.getMessage(), noKey);
        }
    }

    private Optional<PemSource> source(Key key) {
        return get(key).map(path -> PemSource.file(Path.of(path)));
    }

    /** Returns the content of the file, with its secrets. */
    public String text() {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(key.word() + ": " + value + "\n"));
        return text.append(pem).toString();
    }

    /** Replaces the file in one step, by one that only its owner can read. Blocks until the content is on the disk. */
    public void write(Path target) throws IOException {
        // A temporary file has the mode 0600 from its creation.
        Path draft = Files.createTempFile(target.toAbsolutePath().getParent(), ".context", ".new");
        try {
            Files.writeString(draft, text(), StandardCharsets.UTF_8, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
