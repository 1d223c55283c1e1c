package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.PlantedBug;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.PacketCodec;

/** Datagrams of the sequencer. The input gets a correct checksum. */
public final class DatagramFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        byte[] datagram = Decoders.withCrc(input);
        assertThat(PacketCodec.decode(datagram, 0, datagram.length, Header.groupOf("demo")))
                .isNotNull();
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return Golden.names(Path.of("../client/src/test/resources/golden/datagrams")).stream()
                .map(name -> Golden.bytes("datagrams/" + name))
                .map(bytes -> Arrays.copyOf(bytes, bytes.length - Integer.BYTES))
                .toList();
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "internal/wire/datagram/PacketCodec.java",
                "Decoded decode(byte[] bytes, int offset, int count, int group) {",
                "count > 40 && bytes[35] == 0x77");
    }
}
