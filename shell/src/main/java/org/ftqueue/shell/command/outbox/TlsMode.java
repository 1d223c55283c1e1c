package org.ftqueue.shell.command.outbox;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.command.outbox.UrlKeys.UrlKey;

/** How much TLS a database's URL asks for, from the weakest to the strongest. */
enum TlsMode {
    DISABLE("disable", "disable"),
    ALLOW("allow", "trust"),
    PREFER("prefer", "trust"),
    REQUIRE("require", "trust"),
    VERIFY_CA("verify-ca", "verify-ca"),
    VERIFY_FULL("verify-full", "verify-full");

    final String inPgJdbc;
    final String inMariaDb;

    TlsMode(String inPgJdbc, String inMariaDb) {
        this.inPgJdbc = inPgJdbc;
        this.inMariaDb = inMariaDb;
    }

    /**
     * Takes all keys that name a mode, and returns the strongest. Returns nothing if the URL says nothing of TLS. Throws a failure of usage
     * for an unknown value, and if one key turns off the TLS that another demands.
     *
     * @param hasCa whether the URL names a CA, with which libpq and MySQL's client check the server's certificate
     * @param hasOptions whether it has other keys that mean nothing without TLS, such as a client certificate
     */
    static Optional<TlsMode> take(UrlKeys keys, boolean hasCa, boolean hasOptions) {
        Demands demands = new Demands();
        keys.take("sslmode", "ssl", "tls", "usessl", "sslaccept").forEach(demands::mode);
        demands.on &= !demands.isRequired();
        keys.take("ssldisabled").stream().filter(TlsMode::isTrue).forEach(demands.disabling::add);
        keys.take("requiressl", "sslrequire").stream()
                .filter(TlsMode::isTrue)
                .forEach(key -> demands.modes.add(REQUIRE));
        keys.take("sslverifycert", "verifyservercertificate").forEach(key -> demands.check(key, VERIFY_CA, REQUIRE));
        keys.take("sslverify", "sslverifyservercert").forEach(key -> demands.check(key, VERIFY_FULL, REQUIRE));
        keys.take("sslverifyidentity", "sslcheckhostname").forEach(key -> demands.check(key, VERIFY_FULL, VERIFY_CA));
        keys.take("trustservercertificate").stream().filter(TlsMode::isTrue).forEach(key -> demands.limit(REQUIRE));
        keys.take("disablesslhostnameverification").stream()
                .filter(TlsMode::isTrue)
                .forEach(key -> demands.limit(VERIFY_CA));
        return demands.strongest(hasCa, hasOptions);
    }

    boolean isAtLeast(TlsMode other) {
        return compareTo(other) >= 0;
    }

    private static boolean isTrue(UrlKey key) {
        return switch (UrlKeys.plain(key.value())) {
            case "true", "1", "yes", "on" -> true;
            case "false", "0", "no", "off" -> false;
            default -> throw key.refused("has an unknown value; write true or false");
        };
    }

    /** What the keys have said so far. */
    private static final class Demands {
        private final List<TlsMode> modes = new ArrayList<>();
        private final List<UrlKey> disabling = new ArrayList<>();

        /** Whether a key has turned TLS on, and none has named a mode. */
        private boolean on;

        /** The strongest mode that is chosen without a key that names it. */
        private TlsMode implied = VERIFY_FULL;

        void mode(UrlKey key) {
            switch (UrlKeys.plain(key.value())) {
                case "disable", "disabled", "false", "0", "no", "off" -> disabling.add(key);
                case "true", "1", "yes", "on", "" -> on = true;
                case "allow" -> modes.add(ALLOW);
                case "prefer", "preferred" -> modes.add(PREFER);
                case "require", "required" -> modes.add(REQUIRE);
                case "trust", "noverify", "skipverify", "acceptinvalidcerts" -> {
                    modes.add(REQUIRE);
                    limit(REQUIRE);
                }
                case "verifyca" -> modes.add(VERIFY_CA);
                case "verifyfull", "verifyidentity", "strict" -> modes.add(VERIFY_FULL);
                default ->
                    throw key.refused("has an unknown value; write disable, prefer, require, verify-ca or verify-full");
            }
        }

        void check(UrlKey key, TlsMode withCheck, TlsMode withoutCheck) {
            if (isTrue(key)) {
                modes.add(withCheck);
            } else {
                limit(withoutCheck);
            }
        }

        void limit(TlsMode most) {
            implied = Collections.min(List.of(implied, most));
        }

        boolean isRequired() {
            return modes.stream().anyMatch(mode -> mode.isAtLeast(REQUIRE));
        }

        Optional<TlsMode> strongest(boolean hasCa, boolean hasOptions) {
            if (!disabling.isEmpty()) {
                if (on || isRequired()) {
                    throw disabling.get(0).refused("turns off TLS, which another key demands; remove one of them");
                }
                return Optional.of(DISABLE);
            }
            if (on) {
                modes.add(implied);
            }
            if (modes.isEmpty() && !hasCa && !hasOptions) {
                return Optional.empty();
            }
            TlsMode named = modes.isEmpty() ? REQUIRE : Collections.max(modes);
            return Optional.of(named == REQUIRE && hasCa && implied != REQUIRE ? VERIFY_CA : named);
        }
    }
}
