package org.ftqueue.shell.command.work.route;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.text.Excerpts;

/** Words an answer that has no outcome, in one line without HTML. Thread-safe. */
final class ErrorPages {
    private static final int LONGEST_TEXT = 300;
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cc}]++");
    private static final List<String> INVISIBLE = List.of("script", "style");

    private ErrorPages() {}

    /** Returns the status with its name, since {@code queue failures} groups reasons without their numbers. */
    static String status(int status) {
        return "HTTP " + status
                + switch (status) {
                    case 400 -> " Bad Request";
                    case 401 -> " Unauthorized";
                    case 403 -> " Forbidden";
                    case 404 -> " Not Found";
                    case 405 -> " Method Not Allowed";
                    case 408 -> " Request Timeout";
                    case 409 -> " Conflict";
                    case 413 -> " Content Too Large";
                    case 415 -> " Unsupported Media Type";
                    case 422 -> " Unprocessable Content";
                    case 429 -> " Too Many Requests";
                    case 500 -> " Internal Server Error";
                    case 502 -> " Bad Gateway";
                    case 503 -> " Service Unavailable";
                    case 504, 524 -> " Gateway Timeout";
                    default -> "";
                };
    }

    /** Returns the status, its usual remedy, and the beginning of the page's text. */
    static String describe(int status, Optional<String> location, byte[] body) {
        if (status / 100 == 3) {
            return status(status) + " redirect"
                    + location.map(to -> " to " + line(to.split("\\?", 2)[0])).orElse("")
                    + " (give the final URL, and exempt the route from the login"
                    + (location.orElse("").startsWith("https:")
                            ? "; if the application forces HTTPS, add --header 'X-Forwarded-Proto: https')"
                            : ")");
        }
        String remedy = switch (status) {
            case 401, 403, 419 ->
                " (check " + RouteAddress.VARIABLE + ", and exempt the route from login and CSRF checks)";
            case 413 -> " (raise the body limit of the application and its proxy)";
            default -> status / 100 == 2 ? " without an outcome in JSON, such as {\"outcome\":\"done\"}" : "";
        };
        String page = new String(body, 0, Math.min(body.length, AnswerReader.HEAD_BYTES), StandardCharsets.UTF_8);
        String text = line(page.stripLeading().startsWith("{") ? page : withoutMarkup(page));
        return status(status) + remedy + (status(status).endsWith(text) ? "" : ": " + text);
    }

    private static String line(String text) {
        return Excerpts.cut(SPACE.matcher(text).replaceAll(" ").strip(), LONGEST_TEXT);
    }

    private static String withoutMarkup(String page) {
        // Express has the error in the first line of this element, and then its stack.
        int at = Math.max(0, page.indexOf("<body>\n<pre>"));
        int end = at > 0 ? find(page, "<br>", at) : page.length();
        StringBuilder text = new StringBuilder();
        while (at < end) {
            if (beginsTag(page, at)) {
                for (String element : INVISIBLE) {
                    if (page.regionMatches(true, at + 1, element, 0, element.length())) {
                        at = find(page, "</" + element, at);
                    }
                }
                at = find(page, ">", at);
                text.append(' ');
            } else {
                text.append(page.charAt(at));
            }
            at++;
        }
        return text.toString()
                .replace("&nbsp;", " ")
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&#039;", "'")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    private static boolean beginsTag(String page, int at) {
        return page.charAt(at) == '<'
                && at + 1 < page.length()
                && (Character.isLetter(page.charAt(at + 1)) || "/!?".indexOf(page.charAt(at + 1)) >= 0);
    }

    /** Ignores letter case; returns the page's length if the part is missing. */
    private static int find(String page, String part, int from) {
        int at = from;
        while (at < page.length() && !page.regionMatches(true, at, part, 0, part.length())) {
            at++;
        }
        return at;
    }
}
