package org.ftqueue.api;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Who sent a request, as far as the connection proves it.
 *
 * @param name of a client, as in its certificate, or of a node; empty for {@link Kind#UNKNOWN}
 * @param key  id of the access key that a client has shown; empty if a certificate names it
 */
public record Identity(Kind kind, String name, String key) {
    /** Longest name in bytes of UTF-8. */
    public static final int MAX_NAME_BYTES = 255;

    private static final Pattern KEY_ID = Pattern.compile("[0-9a-f]{8}");

    /** Somebody without a certificate or key. */
    public static final Identity UNKNOWN = new Identity(Kind.UNKNOWN, "", "");

    /** The code stands in logs and must never change. */
    public enum Kind {
        UNKNOWN(0),
        CLIENT(1),
        /** A node of the cluster, or whoever has its certificate. */
        NODE(2),
        /** A kind of a newer node that this version does not know. Only a listing of sessions has it. */
        OTHER(255);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        public static Optional<Kind> ofCode(int code) {
            return Arrays.stream(values())
                    .filter(kind -> kind.code == code && kind != OTHER)
                    .findFirst();
        }
    }

    public Identity {
        Objects.requireNonNull(kind, "kind");
        if (kind == Kind.UNKNOWN ? !name.isEmpty() : kind != Kind.OTHER && !isName(name)) {
            throw new IllegalArgumentException(
                    "this is not the name of " + (kind == Kind.NODE ? "a node" : "a client"));
        }
        if (!key.isEmpty() && (kind != Kind.CLIENT || !isKeyId(key))) {
            throw new IllegalArgumentException("this is not the id of a client's key");
        }
    }

    /** Whether rights can be granted to it: 1 to {@link #MAX_NAME_BYTES} bytes of UTF-8, without control characters. */
    public static boolean isName(String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        return bytes > 0 && bytes <= MAX_NAME_BYTES && text.chars().noneMatch(Character::isISOControl);
    }

    static boolean isKeyId(String text) {
        return KEY_ID.matcher(text).matches();
    }

    public static Identity client(String name) {
        return new Identity(Kind.CLIENT, name, "");
    }

    /** A client that has shown this access key of its. */
    public static Identity withKey(String name, String keyId) {
        return new Identity(Kind.CLIENT, name, keyId);
    }

    public static Identity node(String name) {
        return new Identity(Kind.NODE, name, "");
    }

    /** Who it is, however that was proved: a client may have a certificate and several keys. */
    public Identity withoutKey() {
        return key.isEmpty() ? this : client(name);
    }

    /** For people. */
    @Override
    public String toString() {
        if (kind == Kind.UNKNOWN) {
            return "a client without a certificate";
        }
        return kind == Kind.NODE ? "node " + name : "'" + name + "'" + (key.isEmpty() ? "" : " with key " + key);
    }
}
