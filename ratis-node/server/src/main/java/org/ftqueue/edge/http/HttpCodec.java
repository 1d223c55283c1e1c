package org.ftqueue.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.AsciiString;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Netty's HTTP/1 codec for one connection, with the checks that RFC 9112 leaves to the server. It runs in an embedded channel, so that
 * TLS, back-pressure and the memory budgets stay those of {@link org.ftqueue.internal.env.Connection}. Its buffers are on the heap, so it needs
 * no closing. A refusal never repeats the input, which can hold a secret. Not thread-safe.
 */
final class HttpCodec {
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);
    private static final int FIELD_HEAP_BYTES = 128;

    /** The characters of a host and its port (RFC 3986, 3.2.2). */
    private static final Pattern HOST = Pattern.compile("[\\w.~%!$&'()*+,;=:\\[\\]-]*");

    private static final String SYNTAX = "this is not a valid HTTP/1.1 request; one begins like 'GET /livez HTTP/1.1',"
            + " its header lines are like 'Name: value', and a body has one Content-Length or is chunked";

    /** What the received bytes amount to. */
    sealed interface Step {}

    /** More bytes are needed. */
    record Incomplete() implements Step {}

    /** The client waits for status 100 before it sends the body. */
    record AwaitsContinue() implements Step {}

    /** A request has arrived whole. */
    record Complete(HttpRequest request) implements Step {}

    /** The bytes are no acceptable request. The connection must end after this answer. */
    record Refused(int status, String why) implements Step {}

    private final int maxBodyBytes;

    /** Null between requests, so that an idle or waiting connection keeps no buffers. */
    private @Nullable OneRequestDecoder decoder;

    /** The request whose body is being read; null between requests. */
    private @Nullable HttpRequest head;

    private int announcedBytes;

    /** Creates a codec that refuses a body of more than {@code maxBodyBytes}. */
    HttpCodec(int maxBodyBytes) {
        this.maxBodyBytes = maxBodyBytes;
    }

    /** Stops after each request, so that pipelined ones stay bytes until their turn. */
    private static final class OneRequestDecoder extends HttpRequestDecoder {
        private final EmbeddedChannel channel = new EmbeddedChannel();
        private boolean stopped;
        private long consumedBytes;
        private int fields;

        OneRequestDecoder() {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(HttpLimits.HEAD_BYTES)
                    .setMaxHeaderSize(HttpLimits.HEAD_BYTES)
                    // People who type into nc end their lines with LF alone. Lines of chunks still need CRLF.
                    .setStrictLineParsing(false));
            channel.config().setAllocator(HEAP);
            channel.pipeline().addLast(this);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            // Empty lines between requests begin no request (RFC 9112, 2.2).
            while (consumedBytes == 0 && in.isReadable() && isLineEnd(in.getByte(in.readerIndex()))) {
                in.skipBytes(1);
            }
            if (!stopped) {
                int before = in.readableBytes();
                super.decode(context, in, out);
                consumedBytes += before - in.readableBytes();
                stopped = !out.isEmpty() && out.get(out.size() - 1) instanceof LastHttpContent;
            }
        }

        private static boolean isLineEnd(byte character) {
            return character == '\r' || character == '\n';
        }

        @Override
        protected AsciiString splitHeaderName(byte[] line, int start, int length) {
            if (++fields > HttpLimits.FIELDS) {
                throw new TooLongHttpHeaderException();
            }
            return super.splitHeaderName(line, start, length);
        }

        /** Decoded bytes count up to the size of the longest head: beyond it they are body, or were dropped. */
        int heldBytes() {
            return (int) Math.min(consumedBytes, 2L * HttpLimits.HEAD_BYTES)
                    + fields * FIELD_HEAP_BYTES
                    + actualReadableBytes();
        }
    }

    /** Takes over bytes that have arrived. */
    void add(byte[] bytes) {
        if (decoder == null) {
            decoder = new OneRequestDecoder();
        }
        // Decoded chunks take far more memory than their bytes, so only next() decodes.
        decoder.stopped = true;
        decoder.channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    }

    /** Returns about how many bytes are kept for requests that {@link #next} has not returned; 0 exactly if none are. */
    int heldBytes() {
        return decoder == null ? 0 : decoder.heldBytes() + bodyBytes();
    }

    /** Returns how many bytes of an unfinished body have arrived. */
    int bodyBytes() {
        return head == null ? 0 : head.body().size();
    }

    /** Returns the Content-Length of the unfinished request; 0 if it has none. */
    int announcedBytes() {
        return head == null ? 0 : announcedBytes;
    }

    /** Returns the unfinished request; empty until its header fields have arrived. */
    Optional<HttpRequest> head() {
        return Optional.ofNullable(head);
    }

    /** Drops all input. */
    void clear() {
        decoder = null;
        head = null;
    }

    /** Decodes as far as the next step. Must not be called again after {@link Refused}. */
    Step next() {
        if (decoder == null) {
            return new Incomplete();
        }
        EmbeddedChannel channel = decoder.channel;
        if (channel.inboundMessages().isEmpty()) {
            decoder.stopped = false;
            channel.writeInbound(Unpooled.EMPTY_BUFFER);
        }
        for (HttpObject part = channel.readInbound(); part != null; part = channel.readInbound()) {
            Step step = read(part);
            if (!(step instanceof Incomplete)) {
                return step;
            }
        }
        return new Incomplete();
    }

    private Step read(HttpObject part) {
        Throwable failure = part.decoderResult().cause();
        if (failure instanceof TooLongHttpLineException && head == null) {
            return new Refused(Page.URI_TOO_LONG, "a request line has at most " + HttpLimits.HEAD_BYTES + " bytes");
        } else if (failure instanceof TooLongHttpHeaderException) {
            return new Refused(
                    Page.HEADERS_TOO_LARGE,
                    "a request has at most " + HttpLimits.FIELDS + " header fields, with at most "
                            + HttpLimits.HEAD_BYTES + " bytes together");
        } else if (failure != null) {
            return new Refused(Page.BAD_REQUEST, SYNTAX);
        }
        return part instanceof HttpContent content
                ? readContent(content)
                : readHead((io.netty.handler.codec.http.HttpRequest) part);
    }

    private Step readHead(io.netty.handler.codec.http.HttpRequest message) {
        HttpVersion version = message.protocolVersion();
        if (!version.protocolName().equals("HTTP") || version.majorVersion() != 1) {
            return new Refused(Page.BAD_REQUEST, SYNTAX);
        }
        boolean old = version.minorVersion() == 0;
        List<String> hosts = message.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.isEmpty()
                ? !old
                : hosts.size() > 1 || !HOST.matcher(hosts.get(0)).matches()) {
            return new Refused(Page.BAD_REQUEST, "a request has exactly one Host field, like 'Host: localhost:7301'");
        }
        Map<String, String> fields = new HashMap<>();
        for (Map.Entry<String, String> field : message.headers()) {
            fields.merge(field.getKey().toLowerCase(Locale.ROOT), field.getValue(), (one, more) -> one + ", " + more);
        }
        if (!fields.getOrDefault("transfer-encoding", "chunked").equalsIgnoreCase("chunked")) {
            return new Refused(Page.BAD_REQUEST, "the only supported Transfer-Encoding is chunked");
        }
        try {
            boolean last = old || !HttpUtil.isKeepAlive(message);
            head = new HttpRequest(message.method().name(), new URI(message.uri()), last, fields, new HttpBody());
        } catch (URISyntaxException e) {
            return new Refused(Page.BAD_REQUEST, "the target is not a valid URI; percent-encode special characters");
        }
        long length = HttpUtil.getContentLength(message, 0L);
        if (length > maxBodyBytes) {
            return bodyTooLarge();
        }
        announcedBytes = (int) length;
        return HttpUtil.is100ContinueExpected(message) ? new AwaitsContinue() : new Incomplete();
    }

    private Step readContent(HttpContent content) {
        byte[] bytes = ByteBufUtil.getBytes(content.content());
        content.release();
        HttpRequest request = Objects.requireNonNull(head);
        if (bytes.length > maxBodyBytes - request.body().size()) {
            return bodyTooLarge();
        }
        request.body().write(bytes);
        if (!(content instanceof LastHttpContent)) {
            return new Incomplete();
        }
        head = null;
        Objects.requireNonNull(decoder).consumedBytes = 0;
        decoder.fields = 0;
        if (decoder.heldBytes() == 0) {
            clear();
        }
        return new Complete(request);
    }

    private Refused bodyTooLarge() {
        return new Refused(Page.CONTENT_TOO_LARGE, "the body of a request has at most " + maxBodyBytes + " bytes");
    }

    /** Returns the status line and the header fields of a response, with the empty line after them. */
    static byte[] encodeHead(int status, Map<String, String> fields) {
        StringBuilder text = new StringBuilder(256).append("HTTP/1.1 ").append(HttpResponseStatus.valueOf(status));
        fields.forEach(
                (name, value) -> text.append("\r\n").append(name).append(": ").append(value));
        return text.append("\r\n\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
