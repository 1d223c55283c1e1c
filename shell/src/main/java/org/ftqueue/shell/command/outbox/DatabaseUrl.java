package org.ftqueue.shell.command.outbox;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A database's URL, taken apart. Drivers quote their URL in errors, so they get user, password and parameters only as properties.
 *
 * @param address hosts, ports and the database's name
 */
record DatabaseUrl(String scheme, String address, Map<String, String> parameters) {
    private static final String HOST = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";

    /** Strict, so that a password with a stray character fails to match, and is not taken for a part that gets printed. */
    private static final Pattern URL = Pattern.compile("(?:jdbc:)?(?<scheme>postgres(?:ql)?|mysql|mariadb)://"
            + "(?:(?<user>[^\\s/?#:]*)(?::(?<password>[^\\s/?#]*))?@)?"
            + "(?<address>" + HOST + "(?:," + HOST + "){0,15}/[^\\s/?#@;:&=]+)"
            + "(?:\\?(?<query>[^\\s#]*))?");

    private static final Pattern PARAMETER = Pattern.compile("[A-Za-z][\\w.-]*=[^@]*|(?:user|\\w*[pP]assword)=.*");

    /** The parameter with which libpq chooses among hosts. pgJDBC would ignore it. */
    private static final String SESSION_ATTRIBUTES = "target_session_attrs";

    DatabaseUrl {
        parameters = Map.copyOf(parameters);
    }

    /** Reads the form of libpq and of most frameworks, also after {@code jdbc:}. Returns nothing if the text is malformed. */
    static Optional<DatabaseUrl> parse(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches()) {
            return Optional.empty();
        }
        Map<String, String> parameters = new HashMap<>();
        Optional.ofNullable(url.group("user")).ifPresent(user -> parameters.put("user", user));
        Optional.ofNullable(url.group("password")).ifPresent(password -> parameters.put("password", password));
        String query = url.group("query");
        for (String parameter : query == null || query.isEmpty() ? new String[0] : query.split("&", -1)) {
            if (!PARAMETER.matcher(parameter).matches()) {
                return Optional.empty();
            }
            int equals = parameter.indexOf('=');
            parameters.put(parameter.substring(0, equals), parameter.substring(equals + 1));
        }
        try {
            parameters.replaceAll(
                    (name, value) -> URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException quotesTheText) {
            return Optional.empty();
        }
        parameters.values().removeIf(String::isEmpty);
        String scheme = url.group("scheme");
        return Optional.of(
                new DatabaseUrl(scheme.equals("postgres") ? "postgresql" : scheme, url.group("address"), parameters));
    }

    boolean isPostgres() {
        return scheme.equals("postgresql");
    }

    /** Returns whether libpq's parameter, if there is one, is satisfied by the primary. */
    boolean acceptsPrimary() {
        return Set.of("any", "primary", "read-write").contains(parameters.getOrDefault(SESSION_ATTRIBUTES, "any"));
    }

    /** Also counts the password of a key store. */
    boolean hasPassword() {
        return parameters.keySet().stream()
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).contains("password"));
    }

    DatabaseUrl withDefaultPassword(String password) {
        Map<String, String> more = new HashMap<>(parameters);
        more.putIfAbsent("password", password);
        return new DatabaseUrl(scheme, address, more);
    }

    String jdbc() {
        return (isPostgres() ? "jdbc:postgresql://" : "jdbc:mariadb://") + address;
    }

    /** Returns the parameters, and defaults under which neither a connection attempt nor a statement hangs. */
    Properties properties() {
        Properties properties = new Properties();
        properties.putAll(
                isPostgres()
                        ? Map.of("connectTimeout", "10", "socketTimeout", "45", "ApplicationName", "ftq outbox")
                        : Map.of("connectTimeout", "10000", "socketTimeout", "45000", "allowLocalInfile", "false"));
        if (isPostgres()
                && (address.contains(",")
                        || !parameters.getOrDefault(SESSION_ATTRIBUTES, "any").equals("any"))) {
            // Otherwise the driver takes the first host that answers, also if that is a standby.
            properties.put("targetServerType", "primary");
        }
        properties.putAll(parameters);
        properties.remove(SESSION_ATTRIBUTES);
        return properties;
    }

    /** Has no user, password or parameter. */
    @Override
    public String toString() {
        return scheme + "://" + address;
    }
}
