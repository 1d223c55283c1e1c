package org.ftqueue.shell.command.outbox;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.ftqueue.shell.command.outbox.UrlKeys.UrlKey;
import org.ftqueue.shell.environment.Failure;

/**
 * Translates the keys of a URL into the properties of its driver. Both drivers ignore keys that they do not know, so each key is
 * translated, refused or warned of here. Immutable.
 */
final class DriverSettings {
    /** An unknown key with such a name may be a demand for security, or name a file that has one. */
    private static final Pattern SECURITY = Pattern.compile(
            "ssl|tls|cert|crl|cipher|crypt|secur|verif|requir|trust|auth|gss|krb|binding|publickey|keystore|^ca$|readdefault|defaults?file");

    /** Keys that configure the application's own pool, caches and text. */
    private static final Set<String> OF_THE_APPLICATION = Set.of(
            "pool",
            "connection_limit",
            "pool_timeout",
            "socket_timeout",
            "checkout_timeout",
            "conn_max_age",
            "conn_health_checks",
            "reconnect",
            "pgbouncer",
            "prepared_statements",
            "statement_cache_size",
            "prepared_statement_cache_size",
            "charset",
            "encoding",
            "client_encoding");

    /** Demands that Java's TLS always meets, in plain spelling. */
    private static final Pattern ALWAYS_MET =
            Pattern.compile("sslsni=1|sslcompression=0|sslcertmode=allow|sslminprotocolversion=tlsv1(\\.[12])?");

    private final Map<String, String> properties = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final UrlKeys keys;
    private boolean mayGoWithoutTls;

    /**
     * Adds defaults under which neither a connection attempt nor a statement hangs.
     *
     * @param driverKeys the names of the driver's properties
     * @throws Failure if a key cannot be obeyed, and must not be ignored
     */
    DriverSettings(DatabaseUrl url, Collection<String> driverKeys) {
        keys = new UrlKeys(url.keys().stream()
                .filter(key -> !OF_THE_APPLICATION.contains(key.name()))
                .filter(key -> !ALWAYS_MET
                        .matcher(UrlKeys.plain(key.name() + "=" + key.value()))
                        .matches())
                .toList());
        translate("user", "user", "username");
        translate("password", "password", "passwd");
        if (url.isPostgres()) {
            forPostgres(url);
            tlsForPostgres();
        } else {
            forMySql();
            tlsForMySql(url.socket().isPresent() ? TlsMode.DISABLE : TlsMode.PREFER);
        }
        url.socket().ifPresent(path -> properties.put("socketFactory", UnixSockets.class.getName()));
        keys.left().forEach(key -> passOn(key, driverKeys));
    }

    /** Returns a copy. */
    Properties properties() {
        Properties copy = new Properties();
        copy.putAll(properties);
        return copy;
    }

    /** Returns the properties for a MySQL server that has no TLS, if the URL only prefers TLS. The driver lacks that mode. */
    Optional<Properties> withoutTls() {
        Properties plain = properties();
        plain.setProperty("sslMode", TlsMode.DISABLE.inMariaDb);
        return mayGoWithoutTls ? Optional.of(plain) : Optional.empty();
    }

    /** Returns one line for each unknown key. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void forPostgres(DatabaseUrl url) {
        properties.putAll(Map.of("connectTimeout", "10", "socketTimeout", "45", "ApplicationName", "ftq outbox"));
        // For PgBouncer; this also covers the driver's own queries.
        properties.put("prepareThreshold", "0");
        if (url.hosts().contains(",")) {
            // Otherwise the driver takes the first host that answers, also if that is a standby.
            properties.put("targetServerType", "primary");
        }
        for (UrlKey key : keys.take("targetsessionattrs")) {
            if (Set.of("primary", "read-write").contains(key.value())) {
                properties.put("targetServerType", "primary");
            } else if (!key.value().equals("any")) {
                throw key.refused(
                        "does not choose the primary, which the outbox needs; write read-write, or leave it out");
            }
        }
        // Prisma adds schema=public to each URL, and PgBouncer refuses a connection that sets a search path.
        keys.takeValue("schema")
                .filter(schema -> !schema.equals("public"))
                .ifPresent(schema -> properties.put("currentSchema", '"' + schema.replace("\"", "\"\"") + '"'));
        translate("currentSchema", "searchpath", "schemasearchpath");
        translate("kerberosServerName", "krbsrvname");
        refuse("is not supported; write the server's host and all keys into the URL", "service", "hostaddr");
    }

    private void tlsForPostgres() {
        translate("sslrootcert", "sslrootcert", "sslca");
        if (!properties.containsKey("sslrootcert") && !keys.has("sslkey") && !isInHome("postgresql.pk8")) {
            // Without a key it is no client certificate, but Prisma's name for the CA.
            translate("sslrootcert", "sslcert");
        }
        translate("sslkey", "sslkey", "sslidentity");
        boolean hasKey = properties.containsKey("sslkey");
        boolean system = properties.remove("sslrootcert", "system");
        Optional<TlsMode> named = TlsMode.take(keys, properties.containsKey("sslrootcert"), hasKey && !system);
        TlsMode mode = named.orElse(system ? TlsMode.VERIFY_FULL : TlsMode.PREFER);
        if (system && (mode != TlsMode.VERIFY_FULL || hasKey)) {
            throw Failure.usage("the database's sslrootcert=system works only with sslmode=verify-full, and without a"
                    + " client certificate; otherwise give it the file of the CA");
        }
        boolean hasFiles = hasKey || properties.containsKey("sslrootcert") || isInHome("root.crt");
        if (system || (mode == TlsMode.VERIFY_FULL && !hasFiles)) {
            properties.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
        }
        properties.put("sslmode", mode.inPgJdbc);
    }

    /** Returns whether one of the files exists that pgJDBC reads by default. */
    private static boolean isInHome(String file) {
        return Files.exists(Path.of(System.getProperty("user.home"), ".postgresql", file));
    }

    private void forMySql() {
        properties.putAll(Map.of("connectTimeout", "10000", "socketTimeout", "45000", "allowLocalInfile", "false"));
        for (UrlKey key : keys.take("connecttimeout")) {
            // The driver's own key has milliseconds, and that of other clients seconds.
            properties.put(
                    "connectTimeout", key.value() + (key.name().equalsIgnoreCase("connectTimeout") ? "" : "000"));
        }
        translate("allowPublicKeyRetrieval", "getserverpublickey");
        translate("serverRsaPublicKeyFile", "serverpublickeypath");
        translate("restrictedAuth", "authplugin");
    }

    private void tlsForMySql(TlsMode byDefault) {
        String remedy = "names a client certificate in PEM, which the driver cannot read; convert it with"
                + " 'openssl pkcs12 -export', and write sslidentity=FILE and sslpassword";
        refuse(remedy, "sslkey");
        boolean hasCa = translate("serverSslCert", "serversslcert", "sslca", "sslrootcert")
                // Prisma's name.
                || translate("serverSslCert", "sslcert");
        refuse(remedy, "sslcert");
        hasCa |= translate("trustStore", "truststore", "trustcertificatekeystoreurl");
        translate("trustStorePassword", "trustcertificatekeystorepassword");
        translate("trustStoreType", "trustcertificatekeystoretype");
        boolean hasOptions = translate("keyStore", "keystore", "sslidentity", "clientcertificatekeystoreurl");
        translate("keyStorePassword", "sslpassword", "clientcertificatekeystorepassword");
        translate("keyStoreType", "clientcertificatekeystoretype");
        hasOptions |= translate(
                "enabledSslProtocolSuites",
                "enabledsslprotocolsuites",
                "tlsversion",
                "tlsversions",
                "enabledtlsprotocols");
        hasOptions |= keys.has("enabledsslciphersuites");
        TlsMode mode = TlsMode.take(keys, hasCa, hasOptions).orElse(byDefault);
        properties.put("sslMode", mode.inMariaDb);
        mayGoWithoutTls = !mode.isAtLeast(TlsMode.REQUIRE);
    }

    /** Sets a property to the value of the keys with these plain names, and returns whether there was one. */
    private boolean translate(String property, String... names) {
        Optional<String> value = keys.takeValue(names);
        value.ifPresent(given -> properties.put(property, given));
        return value.isPresent();
    }

    private void refuse(String causeAndRemedy, String... names) {
        if (keys.has(names)) {
            throw keys.take(names).get(0).refused(causeAndRemedy);
        }
    }

    private void passOn(UrlKey key, Collection<String> driverKeys) {
        String plain = UrlKeys.plain(key.name());
        Optional<String> known = driverKeys.stream()
                .filter(name -> UrlKeys.plain(name).equals(plain))
                .findFirst();
        if (known.isEmpty() && SECURITY.matcher(plain).find()) {
            throw key.refused("may be a demand for security, and the driver would ignore it; correct or remove it."
                    + " For TLS, write sslmode=verify-full and sslrootcert=FILE");
        }
        if (known.isEmpty()) {
            warnings.add("the database's " + key.shown() + " is unknown to the driver; correct or remove it");
        }
        // A driver's plugins read keys that it does not list.
        properties.put(known.orElse(key.name()), key.value());
    }
}
