package org.ftqueue.edge.http;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One answer.
 *
 * @param fields header fields that belong to this status
 */
record Page(int status, String contentType, String text, Map<String, String> fields) {
    static final int CONTINUE = 100;
    static final int OK = 200;
    static final int BAD_REQUEST = 400;
    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int REQUEST_TIMEOUT = 408;
    static final int CONFLICT = 409;
    static final int CONTENT_TOO_LARGE = 413;
    static final int URI_TOO_LONG = 414;
    static final int HEADERS_TOO_LARGE = 431;
    static final int MISTAKE = 500;
    static final int UNAVAILABLE = 503;

    private static final String PLAIN = "text/plain; charset=utf-8";

    /** A browser runs and loads nothing but the files of this port, and takes each for what it is said to be. */
    private static final Map<String, String> BROWSER_RULES = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cache-Control",
            "no-store");

    Page(int status, String contentType, String text) {
        this(status, contentType, text, Map.of());
    }

    /** Returns this page with the header fields that restrict a browser. */
    HttpResponse response() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("Content-Type", contentType);
        all.putAll(BROWSER_RULES);
        all.putAll(fields);
        return new HttpResponse(status, all, HttpBody.of(text), false);
    }

    static Page plain(int status, String text) {
        return new Page(status, PLAIN, text);
    }

    static Page plain(int status, String text, Map<String, String> fields) {
        return new Page(status, PLAIN, text, fields);
    }

    static Page json(String text) {
        return new Page(OK, "application/json", text);
    }

    /** Returns a 401 with the challenge that RFC 9110, 15.5.2 demands. */
    static Page unauthorized(String text) {
        return new Page(UNAUTHORIZED, PLAIN, text, Map.of("WWW-Authenticate", "Bearer realm=\"ftqueue\""));
    }

    /** Returns a 405 that lists the {@code allowed} methods. */
    static Page wrongMethod(String allowed, String text) {
        return new Page(METHOD_NOT_ALLOWED, PLAIN, text, Map.of("Allow", allowed));
    }
}
