package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.ftqueue.env.DurableFiles;

/**
 * What a node last knew of the two small files to which Ratis gives no checksum: a vote for another node, or an address with
 * one letter changed, reads as well as the true one. A running node writes it anew when it sees that they have changed.
 *
 * @param vote     CRC32C of {@code raft-meta}
 * @param promises how many terms and votes came before, {@link TermAndVote#promises}
 * @param members  CRC32C of the members in {@code raft-meta.conf}, whichever term stands beside them
 * @param index    of the entry that made them members, -1 if there is none
 */
record MetadataChecksum(int vote, long promises, int members, long index) {
    private static final Pattern TEXT = Pattern.compile(
            "(raft-meta ([0-9a-f]{8}) after (\\d{1,19})\nraft-meta\\.conf ([0-9a-f]{8}) entry (-1|\\d{1,19})\n)([0-9a-f]{8})\n");

    /** Of the files as they are now. */
    static MetadataChecksum of(RaftDirectory directory) throws IOException {
        // Once, since Ratis may put another one in its place at any time.
        byte[] vote = Files.readAllBytes(directory.metadata());
        Optional<LogEntryProto> members = directory.members();
        return new MetadataChecksum(
                crc(vote),
                TermAndVote.parse(directory.metadata(), vote).promises(),
                members.map(MetadataChecksum::crcOfMembers).orElse(0),
                members.map(LogEntryProto::getIndex).orElse(-1L));
    }

    /** @throws DamagedFileException if it is there and not as it was written */
    static Optional<MetadataChecksum> read(RaftDirectory directory) throws IOException {
        if (!Files.exists(directory.seal())) {
            return Optional.empty();
        }
        Matcher text = TEXT.matcher(Files.readString(directory.seal(), StandardCharsets.ISO_8859_1));
        if (!text.matches() || number(text.group(6)) != crc(bytes(text.group(1)))) {
            throw DamagedFileException.at(directory.seal(), 0, "its CRC32C does not match");
        }
        return Optional.of(new MetadataChecksum(
                number(text.group(2)),
                Long.parseLong(text.group(3)),
                number(text.group(4)),
                Long.parseLong(text.group(5))));
    }

    void write(RaftDirectory directory) throws IOException {
        // Ratis does not force the names there, and a seal that outlives what it is of would speak of damage.
        DurableFiles.forceDirectory(directory.current());
        Path seal = directory.seal();
        String text = String.format(
                Locale.ROOT, "raft-meta %08x after %d\nraft-meta.conf %08x entry %d\n", vote, promises, members, index);
        DurableFiles.replace(
                seal.resolveSibling(seal.getFileName() + ".tmp"),
                seal,
                out -> out.write(bytes(text + String.format(Locale.ROOT, "%08x\n", crc(bytes(text))))));
    }

    /** For files that are about to change otherwise than by the node that runs. */
    static void remove(RaftDirectory directory) throws IOException {
        if (Files.deleteIfExists(directory.seal())) {
            DurableFiles.forceDirectory(directory.root());
        }
    }

    /** Of files that this one was of some time before; what Ratis cannot have written stays as it was. */
    MetadataChecksum renewed(MetadataChecksum now) {
        boolean vote = allowsVote(now);
        boolean members = now.index != index || now.members == this.members;
        return new MetadataChecksum(
                vote ? now.vote : this.vote,
                vote ? now.promises : promises,
                members ? now.members : this.members,
                members ? now.index : index);
    }

    /** Whether a node that knew this may have left such a vote: terms and votes only become more. */
    boolean allowsVote(MetadataChecksum found) {
        return found.vote == vote || found.promises > promises || isRestoredTerm(found);
    }

    /** A vote that could not be written has emptied the file, and the node has put the term back, without Ratis' comments. */
    private boolean isRestoredTerm(MetadataChecksum found) {
        return found.promises == promises && found.vote == crc(new TermAndVote(promises / 2, "").bytes());
    }

    /**
     * Whether it may have left such a list of members.
     *
     * @param logged whether the log has that entry, with the same members; Ratis writes those again after a restart
     */
    boolean allowsMembers(LogEntryProto found, boolean logged) {
        return found.getIndex() == index ? crcOfMembers(found) == members : found.getIndex() > index || logged;
    }

    private static int crcOfMembers(LogEntryProto entry) {
        return crc(entry.getConfigurationEntry().toByteArray());
    }

    private static int number(String hex) {
        return Integer.parseUnsignedInt(hex, 16);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
