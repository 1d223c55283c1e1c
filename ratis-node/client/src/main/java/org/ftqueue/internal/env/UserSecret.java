package org.ftqueue.internal.env;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.tls.AccessKey;

/**
 * The secret by which a node without TLS recognises its own user; decision 63 has the reasons. Immutable; {@code toString} does not show
 * it.
 *
 * <p>Another user can listen on the port of a stopped node, so clients send a proof in place of the secret. A proof names the address that
 * was called and the time, and a node accepts only proofs for its own address that were made after it began to listen there.
 */
public final class UserSecret {
    /** Begins every secret, so that redaction can find one in any text. */
    public static final String PREFIX = "ftquser_";

    /** What {@link #of} needs. */
    public static final int RANDOM_BYTES = 32;

    private static final int LENGTH = PREFIX.length() + 2 * RANDOM_BYTES;
    private static final String PROOF_PREFIX = "ftqproof_";
    private static final Pattern SECRET = Pattern.compile(PREFIX + "[0-9a-f]{64}");
    private static final Pattern PROOF = Pattern.compile(PROOF_PREFIX + "([0-9]{1,18})_[0-9a-f]{64}");

    /** No client waits longer for the answer to its hello. */
    private static final long PROOF_MILLIS = 60_000;

    private final String text;

    private UserSecret(String text) {
        this.text = text;
    }

    /** Returns a new secret. */
    public static UserSecret of(byte[] random) {
        return new UserSecret(PREFIX + HexFormat.of().formatHex(random, 0, RANDOM_BYTES));
    }

    /** Returns whether a value is a secret. {@code FTQ_ACCESS_KEY} may hold one for HTTP callers; clients that send a proof ignore it. */
    public static boolean isOne(String value) {
        return value.strip().startsWith(PREFIX);
    }

    /** Returns the file with the secret of this process's user, which need not exist. */
    public static Path file() {
        return UserState.directory(System.getenv()).resolve("secret");
    }

    /** Returns the secret in a file; empty if the file is missing, unreadable or damaged. */
    public static Optional<UserSecret> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(LENGTH), StandardCharsets.US_ASCII);
            return SECRET.matcher(text).matches() ? Optional.of(new UserSecret(text)) : Optional.empty();
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** Returns the proof of this process's user for a server on loopback; empty for another server, or without a secret. Reads a file. */
    static Optional<String> proofOfProcess(SocketAddress server) {
        try {
            return server instanceof InetSocketAddress address
                            && address.getAddress().isLoopbackAddress()
                    ? read(file()).map(secret -> secret.proof(address, System.currentTimeMillis()))
                    : Optional.empty();
        } catch (InvalidPathException noStateDirectory) {
            return Optional.empty();
        }
    }

    /** Returns the proof for a resolved address, at a time in milliseconds since the epoch. */
    public String proof(InetSocketAddress server, long millis) {
        String host = HexFormat.of().formatHex(server.getAddress().getAddress());
        // The server builds the hashed text itself, so no caller can extend it. An HMAC would slow the start of each
        // command.
        return PROOF_PREFIX + millis + "_"
                + AccessKey.sha256(text + " " + host + " " + server.getPort() + " " + millis);
    }

    /** Returns whether a text contains this secret. The time does not tell how much of it matches. */
    public boolean isIn(String shown) {
        Matcher found = SECRET.matcher(shown);
        return found.find() && isEqual(text, found.group());
    }

    /**
     * Returns whether a text contains a valid proof of this secret.
     *
     * @param server     the local address of the connection
     * @param openMillis how long the server has been listening there
     */
    public boolean isProvedIn(String shown, InetSocketAddress server, long nowMillis, long openMillis) {
        Matcher found = PROOF.matcher(shown);
        if (!found.find()) {
            return false;
        }
        long millis = Long.parseLong(found.group(1));
        long ageMillis = nowMillis - millis;
        return ageMillis >= -PROOF_MILLIS
                && ageMillis <= Math.min(openMillis, PROOF_MILLIS)
                && isEqual(proof(server, millis), found.group());
    }

    private static boolean isEqual(String own, String shown) {
        return MessageDigest.isEqual(
                own.getBytes(StandardCharsets.US_ASCII), shown.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the secret itself. */
    public String text() {
        return text;
    }
}
