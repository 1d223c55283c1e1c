package org.ftqueue.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.ftqueue.api.Envelope;
import org.ftqueue.internal.wire.EnvelopeCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * A log entry as bytes: version, replicated time, in version 2 the time of day, envelopes, CRC32C. Entries live as long as the log, so a layout once
 * written is read for ever; a new one gets a new version.
 */
public final class LogEntryCodec {
    /** The newest version: that of entries with a time of day, which begin at level 3. */
    public static final int VERSION = 2;

    private static final int WITHOUT_TIME_OF_DAY = 1;

    /** An entry takes envelopes until it has this many bytes; one more that is larger alone still fits. */
    public static final int SOFT_LIMIT_BYTES = 1 << 20;

    /** No entry is longer. */
    public static final int HARD_LIMIT_BYTES = SOFT_LIMIT_BYTES + Envelope.MAX_COMMAND_BYTES + 1024;

    /** Most envelopes in one entry. */
    public static final int MAX_ENVELOPES = 1 << 16;

    private static final int CRC_BYTES = 4;

    private LogEntryCodec() {}

    /**
     * @param stampNanos replicated time of the entry, nanoseconds since the cluster was founded
     * @param dayMillis  the leader's time of day, milliseconds since 1970; 0 if the entry has none
     * @param crc        CRC32C of everything before it
     */
    public record LogEntry(long stampNanos, long dayMillis, List<Envelope> envelopes, int crc) {}

    /** An entry and its bytes. */
    public record Encoded(LogEntry entry, byte[] bytes) {}

    /** Writes one entry, envelope by envelope. */
    public static final class Builder {

        private final WireWriter out = new WireWriter(4096);
        private long stampNanos;
        private long dayMillis;
        private int countAt;
        private List<Envelope> envelopes = new ArrayList<>();

        /** Starts a new entry without a time of day. */
        public Builder start(long stampNanos) {
            return start(stampNanos, 0);
        }

        /** Starts a new entry; it has no time of day if {@code dayMillis} is 0. */
        public Builder start(long stampNanos, long dayMillis) {
            out.reset(2 * SOFT_LIMIT_BYTES);
            out.u8(dayMillis == 0 ? WITHOUT_TIME_OF_DAY : VERSION).u64(stampNanos);
            if (dayMillis != 0) {
                out.u64(dayMillis);
            }
            countAt = out.length();
            out.u32(0);
            this.stampNanos = stampNanos;
            this.dayMillis = dayMillis;
            envelopes = new ArrayList<>();
            return this;
        }

        /** Replaces the times of the entry. One that was started without a time of day stays so, and one with it keeps one. */
        public void setTimes(long newStampNanos, long newDayMillis) {
            stampNanos = newStampNanos;
            patch64(1, stampNanos);
            if (dayMillis != 0 && newDayMillis != 0) {
                dayMillis = newDayMillis;
                patch64(1 + Long.BYTES, dayMillis);
            }
        }

        private void patch64(int at, long value) {
            out.patch32(at, (int) (value >>> Integer.SIZE));
            out.patch32(at + Integer.BYTES, (int) value);
        }

        public boolean full() {
            return out.length() >= SOFT_LIMIT_BYTES || envelopes.size() == MAX_ENVELOPES;
        }

        public void add(Envelope envelope) {
            EnvelopeCodec.encode(out, envelope);
            envelopes.add(envelope);
        }

        public Encoded finish() {
            out.patch32(countAt, envelopes.size());
            int crc = out.crcFrom(0);
            out.u32(crc);
            return new Encoded(new LogEntry(stampNanos, dayMillis, envelopes, crc), out.toByteArray());
        }
    }

    /** @throws WireException if it is not an entry, is damaged or is of a newer version */
    public static LogEntry decode(byte[] bytes) {
        return decode(bytes, 0, bytes.length);
    }

    /** The same of a part of an array, which is free again afterwards. */
    public static LogEntry decode(byte[] bytes, int offset, int length) {
        if (length < CRC_BYTES || length > HARD_LIMIT_BYTES) {
            throw new WireException("a log entry of " + length + " bytes");
        }
        int body = length - CRC_BYTES;
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, body);
        int stored = WireReader.i32(bytes, offset + body);
        if (stored != (int) crc.getValue()) {
            throw new WireException("log entry is damaged: its CRC32C does not match");
        }
        WireReader in = new WireReader(bytes, offset, body);
        int version = in.u8("version");
        if (version != VERSION && version != WITHOUT_TIME_OF_DAY) {
            throw new WireException("log entry has version " + version + ", this build reads up to " + VERSION);
        }
        long stampNanos = in.count64("stamp");
        long dayMillis = version == VERSION ? in.count64("time of day") : 0;
        List<Envelope> envelopes = in.list(in.count32("envelope count", MAX_ENVELOPES), EnvelopeCodec::decode);
        in.expectEnd("log entry");
        return new LogEntry(stampNanos, dayMillis, envelopes, stored);
    }
}
