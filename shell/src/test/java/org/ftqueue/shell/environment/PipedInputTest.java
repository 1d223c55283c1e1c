package org.ftqueue.shell.environment;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PipedInputTest {
    private static final Duration LONG = Duration.ofHours(1);

    private static PipedInput of(byte[] bytes) {
        return PipedInput.of(new ByteArrayInputStream(bytes), LONG, Duration.ZERO);
    }

    @Test
    void allBytesArriveInAnyCut() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(1 << random.nextInt(22))];
            int lineBytes = 1 << random.nextInt(20);
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) (random.nextInt(lineBytes) == 0 ? '\n' : random.nextInt(10));
            }
            InputStream cut = new ByteArrayInputStream(bytes) {
                @Override
                public synchronized int read(byte[] into, int offset, int length) {
                    return super.read(into, offset, 1 + random.nextInt(length));
                }
            };
            try (PipedInput input = PipedInput.of(cut, Duration.ZERO, Duration.ZERO)) {
                assertThat(input.readAllBytes()).as("seed " + seed).isEqualTo(bytes);
            }
        }
    }

    @Test
    void theStartOfALineIsNotAvailable() throws IOException {
        Pipe pipe = Pipe.open();
        try (PipedInput input = PipedInput.of(Channels.newInputStream(pipe.source()), Duration.ZERO, Duration.ZERO)) {
            pipe.sink().write(ByteBuffer.wrap("a\nha".getBytes(UTF_8)));
            assertThat(input.read(new byte[9])).isEqualTo(2);
            assertThat(input.available()).isZero();

            pipe.sink().write(ByteBuffer.wrap("lf\n".getBytes(UTF_8)));
            pipe.sink().close();
            assertThat(input.readAllBytes()).asString(UTF_8).isEqualTo("half\n");
        }
    }

    @Test
    void aShortInputIsSeenWhole() throws IOException {
        try (PipedInput input = of("a\nb".getBytes(UTF_8))) {
            assertThat(input.readNBytes(2)).hasSize(2);
            assertThat(input.available()).isEqualTo(1);
        }
    }

    @Test
    void aLineEndOfUtf16MayComeInTwoParts() throws IOException {
        InputStream byteByByte = new ByteArrayInputStream("a\nb\n".getBytes(UTF_16LE)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, 1);
            }
        };
        try (PipedInput input = PipedInput.of(byteByByte, LONG, Duration.ZERO)) {
            assertThat(input.readAllBytes()).asString(UTF_16LE).isEqualTo("a\nb\n");
        }
    }

    @Test
    void anEndInALineWaitsForASignal() throws IOException {
        var source = new ByteArrayInputStream("a\nhal".getBytes(UTF_8));
        try (PipedInput input = PipedInput.of(source, Duration.ofMillis(50), LONG)) {
            assertThat(input.readNBytes(2)).hasSize(2);
            assertThat(input.available()).isZero();

            Thread.currentThread().interrupt();
            assertThatThrownBy(input::read).isInstanceOf(InterruptedIOException.class);
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aFailedReadIsNoEnd() throws IOException {
        InputStream broken = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("input/output error");
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return read();
            }
        };
        try (PipedInput input = PipedInput.of(broken)) {
            assertThatThrownBy(input::read).hasMessage("input/output error");
        }
    }
}
