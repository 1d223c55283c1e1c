package org.ftqueue.internal.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.BitSet;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.tls.AccessKey;

/**
 * Removes the secrets of a process's environment from a text that others will read, and also any access key and any password of a URL.
 * Python's {@code _secrets.py} is the same, and {@code secrets.txt} has the cases of both. Immutable.
 */
public final class EnvironmentSecrets {
    /** Stands in place of a secret in a stored failure. */
    public static final String HIDDEN = "[secret]";

    private static final Pattern ACCESS_KEY =
            Pattern.compile("(" + AccessKey.PREFIX + "|" + UserSecret.PREFIX + ")[0-9a-f_]+");

    /** The password before the host of a URL, among its parameters, or in a connection string. */
    private static final List<Pattern> URL_PASSWORDS = List.of(
            Pattern.compile("://[^\\s/:\"]*+:([^\\s/\"]+)@"),
            Pattern.compile("(?i)(?:\\bpassword|;pwd)=([^\\s&;\"']+)"));

    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i)SECRET|PASSWORD|PASSWD|PASSPHRASE|TOKEN|CREDENTIAL|WEBHOOK|(KEY|PASS|_PWD|_DSN)(_V?[0-9]+)?$");

    /** The value says where a secret is. */
    private static final Pattern PATH_NAME = Pattern.compile("(?i)_(FILE|PATH|DIR|DIRECTORY)$");

    /** Shorter values, such as 1 or false, also occur in ordinary text. */
    private static final int SHORTEST_SECRET = 6;

    /** How many characters of a secret are also found escaped. A pattern needs stack for each. */
    private static final int MOST_ESCAPED = 500;

    /** Of forms and of shells, each as an alternative of a pattern. A shell's line may itself be in a string. */
    private static final Map<String, String> OTHER_ESCAPES =
            Map.of(" ", "\\+|", "'", "\\\\?'(?:\"\\\\?'\"|\\\\{1,3}')\\\\?'|");

    private static final Pattern PERCENT_ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");

    /** Each line is a secret of its own, since a program may join or indent the lines. */
    private final List<String> lines;

    private EnvironmentSecrets(Stream<String> secrets) {
        this.lines = secrets.flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Finds the variables that are named like secrets, and the passwords of the URLs in all variables. */
    public static EnvironmentSecrets in(Map<String, String> variables) {
        return new EnvironmentSecrets(variables.entrySet().stream()
                .flatMap(variable -> Stream.concat(
                        isNamedLikeASecret(variable.getKey())
                                ? variable.getValue().lines()
                                : Stream.empty(),
                        urlPasswords(variable.getValue())
                                .flatMap(url -> Stream.of(url.group(1), decoded(url.group(1))))))
                // A request leaves out what follows a # in its URL.
                .flatMap(secret -> Stream.of(secret, secret.split("#", 2)[0]).distinct())
                .filter(secret -> secret.strip().length() >= SHORTEST_SECRET));
    }

    /** Returns these secrets and further ones, which may have any length. */
    public EnvironmentSecrets and(Collection<String> more) {
        return new EnvironmentSecrets(Stream.concat(lines.stream(), more.stream()));
    }

    private static boolean isNamedLikeASecret(String name) {
        return SECRET_NAME.matcher(name).find() && !PATH_NAME.matcher(name).find();
    }

    private static Stream<MatchResult> urlPasswords(String text) {
        return URL_PASSWORDS.stream().flatMap(url -> url.matcher(text).results());
    }

    private static String decoded(String password) {
        return PERCENT_ESCAPES
                .matcher(password)
                .replaceAll(escapes -> Matcher.quoteReplacement(URLDecoder.decode(escapes.group(), UTF_8)));
    }

    /** Finds the secret, also where a character other than a letter or digit of ASCII is escaped as in a URL, a string or a shell. */
    private static Pattern spellings(String secret) {
        StringBuilder pattern = new StringBuilder();
        int at = 0;
        for (int escaped = 0; at < secret.length() && escaped < MOST_ESCAPED; ) {
            int point = secret.codePointAt(at);
            String sign = Character.toString(point);
            boolean isPlain = point < 128 && Character.isLetterOrDigit(point);
            pattern.append(isPlain ? sign : escapes(sign));
            escaped += isPlain ? 0 : 1;
            at += sign.length();
        }
        return Pattern.compile("(?=(" + pattern + Pattern.quote(secret.substring(at)) + "))");
    }

    private static String escapes(String sign) {
        String ofBytes = HexFormat.of().withPrefix("(?:%|\\\\x)").formatHex(sign.getBytes(UTF_8));
        String inJson = sign.chars()
                .mapToObj(unit -> "\\\\u" + HexFormat.of().toHexDigits((char) unit))
                .collect(Collectors.joining());
        return "(?:(?i:" + ofBytes + "|" + inJson + ")|" + OTHER_ESCAPES.getOrDefault(sign, "") + "\\\\?"
                + Pattern.quote(sign) + ")";
    }

    /** Returns the text with the placeholder for each secret. A second call changes nothing. */
    public String hide(String text, String placeholder) {
        return hide(text, 0, text.length(), placeholder);
    }

    /** The same for the characters from {@code from} to before {@code end}. It also hides a secret of which only a part is among them. */
    public String hide(String all, int from, int end, String placeholder) {
        BitSet secret = new BitSet();
        ACCESS_KEY.matcher(all).results().forEach(key -> secret.set(key.start(), key.end()));
        urlPasswords(all).forEach(url -> secret.set(url.start(1), url.end(1)));
        for (String part : Stream.concat(lines.stream(), Stream.of(placeholder)).toList()) {
            spellings(part).matcher(all).results().forEach(found -> secret.set(found.start(1), found.end(1)));
        }
        StringBuilder text = new StringBuilder();
        for (int i = from; i < end; i++) {
            if (!secret.get(i)) {
                text.append(all.charAt(i));
            } else if (i == from || !secret.get(i - 1)) {
                text.append(placeholder);
            }
        }
        return text.toString();
    }
}
