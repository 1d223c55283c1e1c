package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.text.TextReader;

/**
 * The file {@code issued.txt} beside a CA. It keeps the serial numbers that a renewal overwrites. Each line has four fields between
 * tabs: {@code issued} or {@code found}, the serial number, the end of validity, and the owner. A found certificate was issued without
 * this list, so its owner may have others. Lines are only appended. Immutable; the static methods block.
 */
public final class IssuedCertificates {
    static final String FILE = "issued.txt";

    /** The first line of a list that is as old as its CA. */
    private static final String COMPLETE = "# All certificates since 'ftq cert init'";

    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern LINE =
            Pattern.compile("(issued|found)\t(-?[0-9a-f]{1,64})\t([^\t]{1,40})\t([^\t]{1,300})");

    private final Path file;
    private final List<Entry> entries;
    private final boolean complete;

    private record Entry(boolean found, String serialNumber, Instant end, String owner) {
        static Entry of(boolean found, X509Certificate certificate) {
            return new Entry(
                    found,
                    certificate.getSerialNumber().toString(16),
                    certificate.getNotAfter().toInstant(),
                    CertificateName.of(certificate).toString());
        }

        static Optional<Entry> parse(String line) {
            Matcher fields = LINE.matcher(line);
            try {
                return fields.matches()
                        ? Optional.of(new Entry(
                                fields.group(1).equals("found"),
                                fields.group(2),
                                Instant.parse(fields.group(3)),
                                fields.group(4)))
                        : Optional.empty();
            } catch (DateTimeParseException damaged) {
                return Optional.empty();
            }
        }

        String line() {
            return String.join("\t", found ? "found" : "issued", serialNumber, end.toString(), owner) + "\n";
        }
    }

    /** A list that is missing, unreadable or too long is empty and incomplete. */
    private IssuedCertificates(Path directory) {
        file = directory.resolve(FILE);
        List<String> lines = linesOf(file);
        entries = lines.stream().flatMap(line -> Entry.parse(line).stream()).toList();
        complete = lines.size() == entries.size() + 1 && lines.get(0).equals(COMPLETE);
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.size(file) > MAX_BYTES
                    ? List.of()
                    : TextReader.readOwnFile(file)
                            .lines()
                            .filter(line -> !line.isBlank())
                            .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Starts the list of a new CA, unless the directory has a list. */
    static void begin(Path directory) throws IOException {
        if (!Files.exists(directory.resolve(FILE))) {
            append(directory, COMPLETE + "\n");
        }
    }

    /** Adds a new certificate durably; before it the certificate that it replaces, if that is not listed. */
    static void add(Path directory, X509Certificate issued, Optional<X509Certificate> replaced) throws IOException {
        String found = replaced.map(old -> Entry.of(true, old))
                .filter(old -> new IssuedCertificates(directory)
                        .entry(old.serialNumber())
                        .isEmpty())
                .map(Entry::line)
                .orElse("");
        append(directory, found + Entry.of(false, issued).line());
    }

    /** Several commands may append at once. A line that a crash has torn makes the list incomplete. */
    private static void append(Path directory, String lines) throws IOException {
        Path file = directory.resolve(FILE);
        boolean isNew = !Files.exists(file);
        Files.writeString(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        if (isNew) {
            FileAccess.give(file, directory);
            DurableFiles.forceDirectory(directory);
        }
    }

    /** Returns the list that has this serial number, or else that of the first directory. */
    public static IssuedCertificates find(List<Path> directories, String serialNumber) {
        return directories.stream()
                .map(IssuedCertificates::new)
                .filter(list -> list.entry(serialNumber).isPresent())
                .findFirst()
                .orElseGet(() -> new IssuedCertificates(directories.get(0)));
    }

    private Optional<Entry> entry(String serialNumber) {
        return entries.stream()
                .filter(each -> each.serialNumber().equals(serialNumber))
                .findFirst();
    }

    /**
     * Returns a line for each other valid certificate of the same owner, and one if there may be more.
     *
     * @param named its note is the owner, or empty if only the serial number is known
     * @param revoked the serial numbers that the cluster refuses
     */
    public List<String> remarksOn(RevokedCertificate named, Set<String> revoked, Instant now) {
        Optional<Entry> listed = entry(named.serialNumber());
        String owner = listed.map(Entry::owner).orElse(named.note());
        List<Entry> owned =
                entries.stream().filter(each -> each.owner().equals(owner)).toList();
        List<String> remarks = new ArrayList<>();
        for (Entry other : owned) {
            if (other.end().isAfter(now)
                    && !other.serialNumber().equals(named.serialNumber())
                    && !revoked.contains(other.serialNumber())) {
                remarks.add(staysValid(other.equals(owned.get(owned.size() - 1)) ? "the newest" : "an earlier", other));
            }
        }
        if (listed.isEmpty() || !complete || owned.stream().anyMatch(Entry::found)) {
            remarks.add(
                    "further certificates of " + (owner.isEmpty() ? "the same name" : owner) + " may be valid: "
                            + (listed.isEmpty()
                                    ? "this one is not listed in " + file
                                            + "; repeat the command beside the CA, or ask the CA for its serial numbers"
                                    : file
                                            + " may be incomplete, since it is damaged or the CA was used without it; to shut out unknown copies, move the rights to a new name"));
        }
        return remarks;
    }

    /** Returns the line for a certificate whose file was overwritten. */
    static String remarkOnReplaced(X509Certificate certificate) {
        return staysValid("the replaced", Entry.of(false, certificate));
    }

    private static String staysValid(String which, Entry entry) {
        return which + " certificate of " + entry.owner() + " is valid until " + entry.end()
                + "; if it is lost, run: ftq access revoke-certificate " + ShellWord.operands(entry.serialNumber());
    }
}
