package org.ftqueue.shell.command.work.route;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.shell.environment.Failure;

/** The checked URL of a route, its secret and its headers. Immutable. */
public final class RouteAddress {
    static final String VARIABLE = "FTQ_URL_SECRET";

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int HIGHEST_PORT = 65_535;
    private static final Pattern VALID_SECRET = Pattern.compile("[ -~]{1,1024}");

    /** An error page may cut or escape the secret, so each piece of this length is hidden. */
    private static final int SHORTEST_PIECE = 8;

    private final URI uri;
    private final String secret;
    private final RequestHead head;

    private RouteAddress(URI uri, String secret, RequestHead head) {
        this.head = head;
        this.uri = uri;
        this.secret = secret;
    }

    /**
     * Checks the URL, and the secret in these variables. Throws a {@link Failure} that repeats neither.
     *
     * @param insecure whether plain HTTP may leave this machine
     * @param headers each as {@code Name: value}
     */
    public static RouteAddress of(String url, boolean insecure, List<String> headers, Map<String, String> variables) {
        URI uri = parse(url)
                .orElseThrow(
                        () -> Failure.usage(
                                "--url takes a URL such as http://127.0.0.1:3000/jobs, with no space, and no underscore in its host"));
        if (uri.getRawUserInfo() != null) {
            throw Failure.usage("--url takes no user or password; the route gets the secret in " + VARIABLE);
        } else if (!insecure && uri.getScheme().equalsIgnoreCase("http") && !isLoopback(uri.getHost())) {
            throw Failure.usage("jobs and the secret would reach " + uri.getHost()
                    + " unencrypted; use https://, or add --insecure in a network that you trust");
        }
        RequestHead head = new RequestHead(uri, headers);
        String secret = variables.getOrDefault(VARIABLE, "").strip();
        if (!VALID_SECRET.matcher(secret).matches()) {
            throw Failure.usage(
                    VARIABLE + (secret.isEmpty() ? " is not set" : " must be one line of at most 1024 ASCII characters")
                            + "; give the worker and the application the same value, such as one from 'openssl rand -hex 32'");
        }
        return new RouteAddress(uri, secret, head);
    }

    private static Optional<URI> parse(String url) {
        try {
            return Optional.of(new URI(url))
                    .filter(uri ->
                            "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))
                    .filter(uri -> uri.getHost() != null && uri.getPort() != 0 && uri.getPort() <= HIGHEST_PORT);
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** Looks up no name, since the answer could change while the worker runs. */
    private static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost")
                || host.equals("[::1]")
                || host.matches("127\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}");
    }

    boolean isHttps() {
        return uri.getScheme().equalsIgnoreCase("https");
    }

    String host() {
        return uri.getHost();
    }

    int port() {
        return uri.getPort() > 0 ? uri.getPort() : isHttps() ? HTTPS_PORT : HTTP_PORT;
    }

    boolean allowsReuse() {
        return head.allowsReuse();
    }

    /** Returns the bytes of a request before its body. */
    byte[] head(int bodyBytes, boolean withSecret, RequestHead.Use use, Map<String, String> trace) {
        Map<String, String> headers = new HashMap<>(trace);
        headers.put("Content-Length", Integer.toString(bodyBytes));
        if (withSecret) {
            headers.put("Authorization", "Bearer " + secret);
        }
        return head.with(use, headers);
    }

    /** Returns a text of the application without the secret. */
    String redact(String text) {
        int piece = Math.min(SHORTEST_PIECE, secret.length());
        StringBuilder shown = new StringBuilder();
        int hiddenUntil = 0;
        for (int i = 0; i < text.length(); i++) {
            if (i + piece <= text.length() && secret.contains(text.substring(i, i + piece))) {
                shown.append(i < hiddenUntil ? "" : "[secret]");
                hiddenUntil = i + piece;
            } else if (i >= hiddenUntil) {
                shown.append(text.charAt(i));
            }
        }
        return head.redact(shown.toString());
    }

    /** Leaves out the query, which may hold a token. */
    @Override
    public String toString() {
        return redact(uri.getScheme() + "://" + uri.getRawAuthority() + uri.getRawPath());
    }
}
