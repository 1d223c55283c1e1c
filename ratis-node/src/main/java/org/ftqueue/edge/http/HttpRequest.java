package org.ftqueue.edge.http;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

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
        String query = target.getRawQuery() == null ? "" : target.getRawQuery();
        for (String pair : query.split("&", -1)) {
            if (pair.startsWith(name + "=")) {
                return URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8);
            }
        }
        throw new IllegalArgumentException("the request names no " + name);
    }

    /** Omits the query, the fields and the body, which can hold secrets. */
    @Override
    public String toString() {
        return method + " " + path();
    }
}
