package org.ftqueue.edge.http;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A complete request that {@link HttpCodec} has checked.
 *
 * @param last   whether the client wants the connection to end after the answer
 * @param fields header fields by their lower-case names; repeated ones are joined with commas
 * @param body   empty if there is none
 */
public record HttpRequest(String method, URI target, boolean last, Map<String, String> fields, HttpBody body) {
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");

    /** Hosts that no DNS server can point elsewhere. Without a host, the client is not a browser. */
    private static final Pattern FIXED_HOST = Pattern.compile("|localhost|[0-9.]+|\\[[0-9a-f:.]+]");

    /** Returns the decoded path of the target; empty if it has none. */
    public String path() {
        return target.getPath() == null ? "" : target.getPath();
    }

    /** Returns the host and port that the client asked for (RFC 9112, 3.2.2); empty if it named none. */
    public String host() {
        return target.isAbsolute() && target.getRawAuthority() != null ? target.getRawAuthority() : field("host");
    }

    /** Returns whether the host is an IP address or {@code localhost}, which DNS rebinding cannot use. */
    public boolean hasFixedHost() {
        return FIXED_HOST.matcher(withoutPort(host())).matches();
    }

    /** Returns whether the client asked for this host; ports do not count. */
    public boolean hasHost(String other) {
        return withoutPort(other).equals(withoutPort(host()));
    }

    private static String withoutPort(String host) {
        return PORT.matcher(host).replaceFirst("").toLowerCase(Locale.ROOT);
    }

    /** Returns the value of the header field with this lower-case name; empty if there is none. */
    public String field(String name) {
        return fields.getOrDefault(name, "");
    }

    /** Returns the fields that can hold an access key or a secret, as one text. */
    String credentials() {
        return (field("authorization") + " " + field("x-amz-security-token")).strip();
    }

    /** Returns the field {@code Idempotency-Key}, in any of its usual spellings. */
    public Optional<String> idempotencyKey() {
        return Optional.ofNullable(fields.get("idempotency-key"))
                .or(() -> Optional.ofNullable(fields.get("x-idempotency-key")))
                .or(() -> Optional.ofNullable(fields.get("idempotency_key")));
    }

    /**
     * Returns a query parameter, decoded.
     *
     * @throws IllegalArgumentException if the target does not have it
     */
    String parameter(String name) {
        return optional(name).orElseThrow(() -> new IllegalArgumentException("the request names no " + name));
    }

    /** Returns a query parameter, decoded; empty if the target does not have it. */
    Optional<String> optional(String name) {
        return optional(target, name);
    }

    private static Optional<String> optional(URI target, String name) {
        String query = target.getRawQuery() == null ? "" : target.getRawQuery();
        return Arrays.stream(query.split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .findFirst()
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8));
    }

    /** As {@link #number(URI, String, int, int)}, of this request's target. */
    Optional<Integer> number(String name, int least, int most) {
        return number(target, name, least, most);
    }

    /**
     * Returns a query parameter as a whole number; empty if the target does not have it.
     *
     * @throws IllegalArgumentException if it is no number from {@code least} to {@code most}
     */
    static Optional<Integer> number(URI target, String name, int least, int most) {
        return optional(target, name).map(text -> {
            long value = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : Long.MIN_VALUE;
            if (value < least || value > most) {
                throw new IllegalArgumentException(name + " is a whole number from " + least + " to " + most);
            }
            return (int) value;
        });
    }

    /** Omits the query, the fields and the body, which can hold secrets. */
    @Override
    public String toString() {
        return method + " " + path();
    }
}
