package org.ftqueue.edge.http;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * A complete request that {@link HttpCodec} has checked.
 *
 * @param last   whether the client wants the connection to end after the answer
 * @param fields header fields by their lower-case names; repeated ones are joined with commas
 * @param body   read-only; empty if there is none
 */
record HttpRequest(String method, URI target, boolean last, Map<String, String> fields, ByteBuffer body) {

    /** Returns the decoded path of the target; empty if it has none. */
    String path() {
        return target.getPath() == null ? "" : target.getPath();
    }

    /** Returns the host and port that the client asked for (RFC 9112, 3.2.2); empty if it named none. */
    String host() {
        return target.isAbsolute() && target.getRawAuthority() != null ? target.getRawAuthority() : field("host");
    }

    /** Returns the value of the header field with this lower-case name; empty if there is none. */
    String field(String name) {
        return fields.getOrDefault(name, "");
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
