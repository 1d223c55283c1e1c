package org.ftqueue.edge;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.ftqueue.api.Identity;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.tls.Caller;

/**
 * Where requests come from.
 *
 * @param identity as a certificate or an access key proves it
 * @param address  of the other side, for people
 * @param present  whether the caller is still there; asked on any thread
 */
public record Origin(Identity identity, String address, BooleanSupplier present) {
    /** Of what a node asks for clients whose protocols know no certificates. */
    public static final Origin UNKNOWN = new Origin(Identity.UNKNOWN, "");

    /** Creates the origin of a caller that never leaves. */
    public Origin(Identity identity, String address) {
        this(identity, address, () -> true);
    }

    public static Origin of(Connection connection) {
        return of(connection.caller(), connection.peer()).presentWhile(connection::isOpen);
    }

    /** Returns this origin with the identity that an access key has proved. */
    public Origin as(Identity holder) {
        return new Origin(holder, address, present);
    }

    /** Returns this origin with another test of whether its caller is still there. */
    public Origin presentWhile(BooleanSupplier test) {
        return new Origin(identity, address, test);
    }

    public static Origin of(Caller caller, String address) {
        // Java writes a host name that it does not know as nothing before a slash.
        return new Origin(identity(caller), address.startsWith("/") ? address.substring(1) : address);
    }

    private static Identity identity(Caller caller) {
        if (!Identity.isName(caller.name())) {
            // Nobody can have granted it anything.
            return Identity.UNKNOWN;
        }
        return switch (caller.kind()) {
            case PLAIN, ANONYMOUS -> Identity.UNKNOWN;
            case CLIENT -> Identity.client(caller.name());
            case NODE -> Identity.node(caller.name());
        };
    }

    /** Whether another node speaks here, and so may speak for its clients. */
    public boolean isNode() {
        return identity.kind() == Identity.Kind.NODE;
    }

    /** For logs: with the id of the access key, if one was shown. */
    String place() {
        return identity.key().isEmpty() ? address : address + " with key " + identity.key();
    }

    /** What is told to other nodes: those without a name cost no byte. */
    Optional<Identity> named() {
        return identity.kind() == Identity.Kind.UNKNOWN ? Optional.empty() : Optional.of(identity);
    }
}
