package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class PureJavaCrc32CTest {
    /** That of RFC 3720, and so of every log that there is. */
    private static final long OF_ONE_TO_NINE = 0xE3069283L;

    private static final byte[] ONE_TO_NINE = "123456789".getBytes(StandardCharsets.US_ASCII);

    @Test
    void everyWayInGivesTheStandardValue() {
        PureJavaCrc32C checksum = new PureJavaCrc32C();
        checksum.update(ONE_TO_NINE, 0, ONE_TO_NINE.length);
        assertThat(checksum.getValue()).isEqualTo(OF_ONE_TO_NINE);

        checksum.reset();
        checksum.update(ByteBuffer.wrap(ONE_TO_NINE));
        assertThat(checksum.getValue()).isEqualTo(OF_ONE_TO_NINE);

        checksum.reset();
        for (byte one : ONE_TO_NINE) {
            checksum.update(one);
        }
        assertThat(checksum.getValue()).isEqualTo(OF_ONE_TO_NINE);
    }

    @Test
    void itIsTheOneThatRatisGets() {
        assertThat(PureJavaCrc32C.class.getDeclaredFields())
                .singleElement()
                .satisfies(field -> assertThat(field.getType()).isEqualTo(CRC32C.class));
    }
}
