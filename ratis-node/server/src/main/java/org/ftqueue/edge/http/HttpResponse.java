package org.ftqueue.edge.http;

import java.util.Map;

/**
 * An answer to a request.
 *
 * @param fields header fields other than {@code Content-Length} and {@code Connection}; sent as they are, so never a client's text
 * @param last   whether the connection ends after it
 */
public record HttpResponse(int status, Map<String, String> fields, HttpBody body, boolean last) {}
