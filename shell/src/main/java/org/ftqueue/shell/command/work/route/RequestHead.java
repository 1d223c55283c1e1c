package org.ftqueue.shell.command.work.route;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Item;
import org.ftqueue.shell.environment.Failure;

/** The first line of each request, and the headers that never change, with those of {@code --header}. Immutable. */
final class RequestHead {
    private static final Pattern HEADER =
            Pattern.compile("^([-!#$%&'*+.^_`|~0-9A-Za-z]{1,256}): *+([!-~][ -~]{0,8191})");
    private static final Set<String> RESERVED = Set.of(
            "authorization",
            "content-length",
            "transfer-encoding",
            "accept-encoding",
            "expect",
            "upgrade",
            "traceparent",
            "tracestate");

    /** A shorter value, such as "https", is taken for no secret. */
    private static final int SHORTEST_TOKEN = 16;

    private final Map<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String text;

    /** Which request of its connection this is. */
    enum Use {
        ONLY("Connection: close\r\n"),
        FIRST(""),
        FURTHER("Expect: 100-continue\r\n");

        private final String line;

        Use(String line) {
            this.line = line;
        }
    }

    /** Throws a {@link Failure} for a wrong header, without its value. */
    RequestHead(URI url, List<String> headers) {
        headers.forEach(this::add);
        URI ascii = URI.create(url.toASCIIString());
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("Host", ascii.getRawAuthority());
        all.put("Content-Type", "application/json");
        all.put("Accept", "application/json");
        all.put("User-Agent", "ftq-work");
        all.putAll(given);
        all.remove("Connection");
        text = "POST " + (ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath())
                + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery()) + " HTTP/1.1\r\n" + lines(all);
    }

    private void add(String header) {
        Matcher parts = HEADER.matcher(header.strip());
        if (!parts.matches()) {
            throw Failure.usage(
                    "--header takes a name and a value in one line of ASCII, such as 'X-Forwarded-Proto: https'");
        }
        String name = parts.group(1);
        if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
            throw Failure.usage("--header cannot set " + name + ", which the worker controls; leave it out");
        } else if (name.equalsIgnoreCase("Connection") && !parts.group(2).equalsIgnoreCase("keep-alive")) {
            throw Failure.usage("--header cannot set " + name + ", except to 'keep-alive', which reuses connections");
        } else if (given.put(name, parts.group(2)) != null) {
            throw Failure.usage("--header sets " + name + " twice; join the values with a comma");
        }
    }

    /** Returns whether the user has asked for {@code Connection: keep-alive}. */
    boolean allowsReuse() {
        return given.containsKey("Connection");
    }

    /** Returns all bytes before the body. The further headers must be valid. */
    byte[] with(Use use, Map<String, String> further) {
        return Item.of(text + use.line + lines(further) + "\r\n");
    }

    private static String lines(Map<String, String> headers) {
        StringBuilder lines = new StringBuilder();
        headers.forEach(
                (name, value) -> lines.append(name).append(": ").append(value).append("\r\n"));
        return lines.toString();
    }

    /** Returns a text of the application without the values that may be tokens. */
    String redact(String page) {
        String shown = page;
        for (Map.Entry<String, String> header : given.entrySet()) {
            if (header.getValue().length() >= SHORTEST_TOKEN) {
                shown = shown.replace(header.getValue(), "[" + header.getKey() + "]");
            }
        }
        return shown;
    }
}
