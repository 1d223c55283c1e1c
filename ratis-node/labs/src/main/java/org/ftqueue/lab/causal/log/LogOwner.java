package org.ftqueue.lab.causal.log;

import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** Whose log it is: the first bytes of the file, so that no data centre starts on the writes of another. */
public record LogOwner(String run, int dataCentre, int dataCentres) {
    /** "FTQW". */
    private static final int MAGIC = 0x46545157;

    private static final int FORMAT = 1;

    /** @param log drawn when the log is made */
    byte[] header(long log) {
        WireWriter out = new WireWriter().u32(MAGIC).u16(FORMAT);
        WireWriter body = new WireWriter().u64(log).text8(run).u8(dataCentre).u8(dataCentres);
        out.u16(body.length()).raw(body.array(), 0, body.length());
        return out.u32(out.crcFrom(0)).toByteArray();
    }

    /**
     * The front of a log.
     *
     * @param bytes how long it is
     */
    record Header(LogOwner owner, long log, int bytes) {}

    /**
     * Reads a header from the front of the bytes.
     *
     * @throws WireException if it is none that this build understands
     */
    static Header of(byte[] front) {
        WireReader in = new WireReader(front);
        if (in.i32("magic") != MAGIC) {
            throw new WireException("it does not begin with the header of a write log");
        }
        int format = in.u16("format");
        if (format != FORMAT) {
            throw new WireException("its format is " + format + ", this version reads " + FORMAT);
        }
        int length = in.u16("length");
        WireReader body = new WireReader(in.raw(length, "header"));
        WireWriter check = new WireWriter().raw(front, 0, front.length - in.remaining());
        if (in.i32("CRC32C") != check.crcFrom(0)) {
            throw new WireException("the CRC32C of its header does not match");
        }
        long log = body.i64("log");
        LogOwner owner = new LogOwner(body.text8("run"), body.u8("data centre"), body.u8("data centres"));
        return new Header(owner, log, front.length - in.remaining());
    }

    @Override
    public String toString() {
        return "data centre " + dataCentre + " of the " + dataCentres + " of run " + run;
    }
}
