package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * What one member measured.
 *
 * @param deliveredPerSecond messages of all members, at full load
 * @param sentPerSecond      messages of its own
 * @param delivered          messages since the start
 * @param drained            whether everything that anybody sent was delivered in time after the load had ended
 * @param ownNanos           from sending to own delivery, at low load
 */
record MemberFigures(
        double deliveredPerSecond, double sentPerSecond, long delivered, boolean drained, Histogram ownNanos) {

    /** As a line for the process that started the member. */
    String line() {
        ByteBuffer histogram = ByteBuffer.allocate(ownNanos.getNeededByteBufferCapacity());
        int count = ownNanos.encodeIntoCompressedByteBuffer(histogram);
        return String.join(
                " ",
                Double.toString(deliveredPerSecond),
                Double.toString(sentPerSecond),
                Long.toString(delivered),
                Boolean.toString(drained),
                Base64.getEncoder().encodeToString(Arrays.copyOf(histogram.array(), count)));
    }

    static MemberFigures of(String line) {
        String[] words = line.split(" ");
        try {
            return new MemberFigures(
                    Double.parseDouble(words[0]),
                    Double.parseDouble(words[1]),
                    Long.parseLong(words[2]),
                    Boolean.parseBoolean(words[3]),
                    Histogram.decodeFromCompressedByteBuffer(
                            ByteBuffer.wrap(Base64.getDecoder().decode(words[4])), 0));
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("these are no figures: " + line, e);
        }
    }
}
