package org.ftqueue.shell.command.outbox;

import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.shell.command.outbox.UrlKeys.UrlKey;

/**
 * A database's URL, taken apart. Drivers quote their URL in errors, so they get user, password and other keys only as properties.
 *
 * @param scheme {@code postgresql}, {@code mysql} or {@code mariadb}
 * @param hosts with their ports, separated by commas; or the absolute path of a Unix socket
 * @param name of the database, percent-encoded; on PostgreSQL it is empty for that of the user
 * @param keys user, password and the keys of the query, except those that are part of the address
 */
record DatabaseUrl(String scheme, String hosts, String name, List<UrlKey> keys) {
    private static final int MOST_HOSTS = 16;
    private static final Pattern HOST =
            Pattern.compile("(?<host>[\\w.-]*|\\[[\\p{XDigit}:.]+]|/\\P{Cntrl}*?)(?::(?<port>\\d{0,5}))?");
    private static final String NAME = "[^\\s/?#@;:&=]*";

    /** Strict, so that a password with a stray character fails to match, and is not taken for a part that gets printed. */
    private static final Pattern URL = Pattern.compile("(?i)(?:jdbc:)?"
            + "(?:(?<postgres>postgres(?:ql)?|postgis|pgsql|psql|timescale(?:gis)?)"
            + "|mysql(?:2|gis|-connector)?|trilogy|(?<mariadb>mariadb))(?:\\+\\w+)?://"
            + "(?:(?<user>[^\\s/?#:]*)(?::(?<password>[^\\p{Cntrl}/?#]*))?@)?"
            + "(?<hosts>[^\\s/?#@]*)(?:/(?<name>" + NAME + "))?(?:\\?(?<query>[^\\s#]*))?");

    private static final Pattern KEY = Pattern.compile("[A-Za-z][\\w.\\[\\]-]{0,99}=[^@]*|(?:user|\\w*[pP]assword)=.*");

    DatabaseUrl {
        keys = List.copyOf(keys);
    }

    /**
     * Reads the forms of libpq, Django, SQLAlchemy, Rails, Prisma and JDBC. Returns nothing if the text is malformed.
     *
     * @param variables the environment, whose PGHOST and PGPORT complete a PostgreSQL URL without a host
     */
    static Optional<DatabaseUrl> parse(String text, Map<String, String> variables) {
        Matcher url = URL.matcher(text);
        try {
            return url.matches() ? Optional.of(of(url, variables)) : Optional.empty();
        } catch (IllegalArgumentException mayQuoteTheText) {
            return Optional.empty();
        }
    }

    private static DatabaseUrl of(Matcher url, Map<String, String> variables) {
        boolean postgres = url.group("postgres") != null;
        UrlKeys keys = new UrlKeys(keys(url));
        String name = keys.takeValue("dbname", "database").orElse(part(url, "name"));
        require(name.matches(NAME) && (postgres || !decode(name).isEmpty()));

        List<String> named = keys.take("host", "socket", "unixsocket", "localsocket").stream()
                .map(UrlKey::value)
                .toList();
        String hosts = named.isEmpty() ? decode(part(url, "hosts")) : String.join(",", named);
        String ports = keys.takeValue("port")
                .orElse(named.isEmpty() ? "" : part(url, "hosts").replaceFirst("^.*?(?::(\\d+))?$", "$1"));
        if (postgres && hosts.isEmpty()) {
            hosts = variables.getOrDefault("PGHOST", "");
            ports = ports.isEmpty() ? variables.getOrDefault("PGPORT", "") : ports;
        }
        String scheme = postgres ? "postgresql" : url.group("mariadb") != null ? "mariadb" : "mysql";
        return new DatabaseUrl(scheme, addresses(postgres, hosts, ports), name, keys.left());
    }

    private static List<UrlKey> keys(Matcher url) {
        List<UrlKey> keys = new ArrayList<>();
        keys.add(new UrlKey("user", decode(part(url, "user"))));
        keys.add(new UrlKey("password", decode(part(url, "password"))));
        boolean afterPassword = false;
        String[] pairs = part(url, "query").split("&", -1);
        for (int i = 0; i < pairs.length; i++) {
            if (!pairs[i].isEmpty()) {
                require(KEY.matcher(pairs[i]).matches());
                String[] pair = pairs[i].split("=", 2);
                // SQLAlchemy writes a space as a plus sign.
                String value = decode(pair[0].equals("options") ? pair[1].replace('+', ' ') : pair[1]);
                // After a password with an unencoded '&', this name is a part of the password.
                UrlKey key = afterPassword
                        ? new UrlKey(pair[0], value, "key number " + (i + 1))
                        : new UrlKey(pair[0], value);
                afterPassword |= key.isPassword();
                keys.add(key);
            }
        }
        // To pgJDBC an empty ssl is a demand.
        keys.removeIf(key -> key.value().isEmpty() && !key.name().equals("ssl"));
        return keys;
    }

    /** Gives each host its port, from a list with one port for all or one for each. */
    private static String addresses(boolean postgres, String hostList, String portList) {
        String[] hosts = hostList.split(",", -1);
        String[] ports = portList.split(",", -1);
        require(hosts.length <= MOST_HOSTS && (ports.length == 1 || ports.length == hosts.length));
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < hosts.length; i++) {
            Matcher address = HOST.matcher(hosts[i]);
            require(address.matches());
            String host = address.group("host");
            String port = ports[i % ports.length].isEmpty() ? part(address, "port") : ports[i % ports.length];
            require(port.matches("\\d{0,5}"));
            if (host.startsWith("/") || (postgres && host.isEmpty())) {
                require(hosts.length == 1);
                return postgres ? postgresSocket(host, port) : host;
            }
            addresses.add((host.isEmpty() ? "localhost" : host) + (port.isEmpty() ? "" : ":" + port));
        }
        return String.join(",", addresses);
    }

    /** Linux distributions build libpq with the first of the default directories, and others with the second. */
    private static String postgresSocket(String directory, String port) {
        if (directory.contains("/.s.PGSQL.")) {
            return directory;
        }
        Path packaged = Path.of("/var/run/postgresql");
        Path usual = Files.isDirectory(packaged) ? packaged : Path.of("/tmp");
        return (directory.isEmpty() ? usual : Path.of(directory))
                .resolve(".s.PGSQL." + (port.isEmpty() ? "5432" : port))
                .toString();
    }

    private static String part(Matcher match, String group) {
        return Objects.requireNonNullElse(match.group(group), "");
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new IllegalArgumentException();
        }
    }

    boolean isPostgres() {
        return scheme.equals("postgresql");
    }

    Optional<Path> socket() {
        return hosts.startsWith("/") ? Optional.of(Path.of(hosts)) : Optional.empty();
    }

    /** Also counts the password of a key store. */
    boolean hasPassword() {
        return keys.stream().anyMatch(UrlKey::isPassword);
    }

    /** Adds a key with the value of an environment variable, unless that is empty or the URL has the key. */
    DatabaseUrl withDefault(String key, String variable, Map<String, String> variables) {
        String value = variables.getOrDefault(variable, "");
        List<UrlKey> more = new ArrayList<>(keys);
        if (!value.isEmpty() && !new UrlKeys(keys).has(key.toLowerCase(Locale.ROOT))) {
            more.add(new UrlKey(key, value, variable));
        }
        return new DatabaseUrl(scheme, hosts, name, more);
    }

    String jdbc() {
        return (isPostgres() ? "jdbc:postgresql://" : "jdbc:mariadb://") + (socket().isPresent() ? "localhost" : hosts)
                + "/" + (isPostgres() ? name : decode(name).replace("?", "%3F"));
    }

    /** Has no user, password or other key. */
    @Override
    public String toString() {
        return scheme + "://" + (socket().isPresent() ? "/" + name + "?socket=" + hosts : hosts + "/" + name);
    }
}
