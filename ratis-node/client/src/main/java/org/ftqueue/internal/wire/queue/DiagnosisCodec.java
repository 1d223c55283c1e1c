package org.ftqueue.internal.wire.queue;

import java.util.Optional;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.internal.wire.WireWriter;

/** The tagged field with which the description of a queue tells its {@link Diagnosis}. Older clients skip it. */
final class DiagnosisCodec {
    static final int TAG = 46;

    private DiagnosisCodec() {}

    static void write(WireWriter out, Diagnosis diagnosis) {
        WireWriter field = new WireWriter(32).text8(diagnosis.cause()).flag(diagnosis.healthy());
        field.u64(diagnosis.stillMillis()).text16(diagnosis.finding()).text16(diagnosis.remedy());
        Tags.putNonEmpty(out, TAG, field.toByteArray());
    }

    static Optional<Diagnosis> read(Tags tags) {
        return tags.get(
                TAG,
                "diagnosis",
                in -> new Diagnosis(
                        in.text8("cause"),
                        in.flag("healthy"),
                        in.count64("standstill"),
                        in.text16("finding"),
                        in.text16("remedy")));
    }
}
