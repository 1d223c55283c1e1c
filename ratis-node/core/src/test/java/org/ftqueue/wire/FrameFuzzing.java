package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.PlantedBug;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.NewerVersionException;

/** Frames, commands, replies and log entries. The first byte chooses one of the {@link Decoders}. */
public final class FrameFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        if (input.length > 0) {
            try {
                Decoders.values()[(input[0] & 0xFF) % Decoders.values().length].decode(
                        Arrays.copyOfRange(input, 1, input.length));
            } catch (WireException | NewerVersionException refusal) {
                assertThat(refusal.getMessage()).isNotBlank();
            }
        }
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return Arrays.stream(Decoders.values())
                .flatMap(decoder -> decoder.samples().stream()
                        .map(sample -> new WireWriter()
                                .u8(decoder.ordinal())
                                .raw(sample)
                                .toByteArray()))
                .toList();
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "internal/wire/FrameCodec.java",
                "private static ClientFrame clientFrame(WireReader in) {\n        int type = in.u8(\"type\");",
                "type == 0x77");
    }
}
