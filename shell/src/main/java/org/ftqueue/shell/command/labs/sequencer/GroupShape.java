package org.ftqueue.shell.command.labs.sequencer;

import java.util.Optional;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.InUnit;
import picocli.CommandLine.Option;

/** What all members of a group must have alike, besides who they are. */
final class GroupShape {
    @Option(
            names = "--datagram",
            converter = InUnit.Bytes.class,
            paramLabel = "BYTES",
            description = "Maximum datagram size in bytes, 512 to 60000 (default: 1400). Larger datagrams are faster on"
                    + " loopback.")
    private Integer datagramBytes;

    @Option(
            names = "--strict",
            description = "Disable batching: one message per sequence number, as in the textbook protocol.")
    private boolean strict;

    int datagramBytes() {
        int bytes = datagramBytes == null ? GroupConfig.USUAL_DATAGRAM_BYTES : datagramBytes;
        if (bytes < GroupConfig.MIN_DATAGRAM_BYTES || bytes > GroupConfig.MAX_DATAGRAM_BYTES) {
            throw Failure.usage("a datagram has " + GroupConfig.MIN_DATAGRAM_BYTES + " to "
                    + GroupConfig.MAX_DATAGRAM_BYTES + " bytes, not " + bytes);
        }
        return bytes;
    }

    boolean strict() {
        return strict;
    }

    /** The first of these options that was given. */
    Optional<String> given() {
        return datagramBytes != null ? Optional.of("--datagram") : strict ? Optional.of("--strict") : Optional.empty();
    }
}
