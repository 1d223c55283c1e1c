package org.ftqueue.internal.tls;

/**
 * Who is on the other side of a connection, as far as a certificate proves it.
 *
 * @param name of the client, or the id of the node; empty for the others
 */
public record Caller(Kind kind, String name) {
    /** Connected without TLS. */
    public static final Caller PLAIN = new Caller(Kind.PLAIN, "");

    /** Connected over TLS, without a certificate. */
    public static final Caller ANONYMOUS = new Caller(Kind.ANONYMOUS, "");

    /** What is known of a caller. */
    public enum Kind {
        PLAIN,
        ANONYMOUS,
        CLIENT,
        NODE
    }

    public static Caller client(String name) {
        return new Caller(Kind.CLIENT, name);
    }

    /** A node of this cluster. */
    public static Caller node(String id) {
        return new Caller(Kind.NODE, id);
    }

    public boolean isNode() {
        return kind == Kind.NODE;
    }

    /** For people: {@code node n1}, {@code client billing}. */
    @Override
    public String toString() {
        return switch (kind) {
            case PLAIN -> "a caller without TLS";
            case ANONYMOUS -> "a caller without a certificate";
            case CLIENT -> "client " + CertificateName.shown(name);
            case NODE -> "node " + CertificateName.shown(name);
        };
    }
}
