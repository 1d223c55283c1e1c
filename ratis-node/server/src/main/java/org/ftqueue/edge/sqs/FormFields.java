package org.ftqueue.edge.sqs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.BiConsumer;

/** Reads {@code application/x-www-form-urlencoded} from a stream, strictly: a bad escape or invalid UTF-8 is an error. Not thread-safe. */
final class FormFields {
    private static final int BUFFER_BYTES = 512;
    private static final int END = -1;

    private final InputStream in;
    private final DecodedRequest bounds;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private final byte[] input = new byte[BUFFER_BYTES];
    private byte[] text = new byte[BUFFER_BYTES];
    private int position;
    private int limit;

    /** What ended the last name or value. */
    private int separator;

    private FormFields(InputStream in, DecodedRequest bounds) {
        this.in = in;
        this.bounds = bounds;
    }

    /** Passes each name with its value to {@code fields}; throws an {@code SqsException} for a malformed or oversized form. */
    static void read(InputStream in, DecodedRequest bounds, BiConsumer<String, String> fields) {
        FormFields form = new FormFields(in, bounds);
        try {
            while (form.separator != END) {
                bounds.countValue();
                String name = form.readUntil('=');
                String value = form.separator == '=' ? form.readUntil('&') : "";
                if (!name.isEmpty()) {
                    fields.accept(name, value);
                }
            }
        } catch (CharacterCodingException e) {
            throw DecodedRequest.malformed("it is not valid UTF-8");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String readUntil(char end) throws IOException {
        int length = 0;
        int next = nextByte();
        while (next != END && next != '&' && next != end) {
            if (length == DecodedRequest.MAX_CHARS) {
                throw bounds.tooLong();
            } else if (length == text.length) {
                text = Arrays.copyOf(text, 2 * length);
            }
            text[length++] = (byte) (next == '%' ? 16 * hexDigit() + hexDigit() : next == '+' ? ' ' : next);
            next = nextByte();
        }
        separator = next;
        return bounds.counted(utf8.decode(ByteBuffer.wrap(text, 0, length)).toString());
    }

    private int hexDigit() throws IOException {
        int digit = nextByte();
        if (!HexFormat.isHexDigit(digit)) {
            throw DecodedRequest.malformed("% is not followed by two hexadecimal digits");
        }
        return HexFormat.fromHexDigit(digit);
    }

    private int nextByte() throws IOException {
        if (position >= limit) {
            position = 0;
            limit = in.read(input);
        }
        return limit < 0 ? END : Byte.toUnsignedInt(input[position++]);
    }
}
