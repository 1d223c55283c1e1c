package org.ftqueue.lab.causal.node;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** Who may come in, and who is in. Confined to the event thread. */
final class ConnectionRegistry {
    private static final int MAX_NAME_CHARACTERS = 64;

    private final DataCentre self;
    private final CausalConfig config;
    private final int id;
    private final Set<IncomingConnection> connections = new LinkedHashSet<>();
    private final Set<ClientSession> clients = new LinkedHashSet<>();
    private final Map<Integer, IncomingLink> links = new TreeMap<>();

    ConnectionRegistry(DataCentre self, CausalConfig config, int id) {
        this.self = self;
        this.config = config;
        this.id = id;
    }

    void opened(IncomingConnection connection) {
        connections.add(connection);
        int most = self.limits().connections();
        if (connections.size() > most) {
            connection.turnAway("there are " + most + " connections already");
        }
    }

    void closed(IncomingConnection connection) {
        connections.remove(connection);
    }

    /**
     * Somebody says who they are; empty if they are turned away.
     *
     * @throws WireException if it is not a hello
     */
    Optional<Visitor> hello(IncomingConnection connection, ToDataCentre frame) {
        if (frame instanceof ToDataCentre.LinkHello hello) {
            return link(connection, hello);
        } else if (frame instanceof ToDataCentre.ClientHello hello) {
            return client(connection, hello);
        } else if (frame instanceof ToDataCentre.OperatorHello hello) {
            return operator(connection, hello);
        }
        throw new WireException(
                "a connection begins with a hello, not with " + frame.getClass().getSimpleName());
    }

    private Optional<Visitor> link(IncomingConnection connection, ToDataCentre.LinkHello hello) {
        String objection = objection(hello);
        if (!objection.isEmpty()) {
            connection.turnAway(objection);
            return Optional.empty();
        }
        IncomingLink former = links.get(hello.from());
        if (former != null && former.log() != hello.log()) {
            connection.turnAway("data centre " + hello.from() + " is connected already, from " + former.address()
                    + "; does another process claim its id?");
            return Optional.empty();
        }
        if (former != null) {
            former.replace();
        }
        IncomingLink link = new IncomingLink(self, connection, hello.from(), hello.log());
        links.put(hello.from(), link);
        self.serverConnected(link);
        return Optional.of(link);
    }

    private String objection(ToDataCentre.LinkHello hello) {
        if (!hello.run().equals(config.name())) {
            return "a data centre of run " + quoted(hello.run()) + " does not belong to run " + config.name();
        }
        if (hello.dataCentres() != config.dataCentres().size()) {
            return "data centre " + hello.from() + " is configured for " + hello.dataCentres()
                    + " data centres, this one for " + config.dataCentres().size()
                    + "; give all the same configuration file";
        }
        if (hello.to() != id) {
            return "data centre " + hello.from() + " expects data centre " + hello.to()
                    + " at this address, but this is " + id;
        }
        if (hello.from() < 1 || hello.from() > config.dataCentres().size() || hello.from() == id) {
            return "there is no other data centre " + hello.from() + "; there are 1 to "
                    + config.dataCentres().size();
        }
        return "";
    }

    private Optional<Visitor> client(IncomingConnection connection, ToDataCentre.ClientHello hello) {
        String name = hello.name();
        if (name.isBlank() || name.length() > MAX_NAME_CHARACTERS || !name.equals(quoted(name))) {
            connection.turnAway("a client's name has 1 to " + MAX_NAME_CHARACTERS + " printable characters");
            return Optional.empty();
        }
        ClientSession client = new ClientSession(self, connection, name, hello.session());
        clients.add(client);
        welcome(connection);
        self.clientConnected(client);
        return Optional.of(client);
    }

    /** {@link CausalCodec} makes an operator's hello of any hello of another version. */
    private Optional<Visitor> operator(IncomingConnection connection, ToDataCentre.OperatorHello hello) {
        if (hello.version() != CausalCodec.VERSION) {
            connection.turnAway("it speaks version " + hello.version() + " of the protocol, this data centre version "
                    + CausalCodec.VERSION);
            return Optional.empty();
        }
        welcome(connection);
        return Optional.of(new OperatorSession(self, connection));
    }

    private void welcome(IncomingConnection connection) {
        connection.send(new FromDataCentre.Welcome(
                config.name(), id, config.dataCentres().size()));
    }

    /** What strangers say is shown without what could move a terminal's cursor. */
    private static String quoted(String text) {
        return text.codePoints()
                .filter(c -> !Character.isISOControl(c) && Character.getType(c) != Character.FORMAT)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** The link from a data centre, if it is up. */
    Optional<IncomingLink> linkFrom(int peer) {
        return Optional.ofNullable(links.get(peer));
    }

    void gone(IncomingLink link) {
        links.remove(link.peer(), link);
    }

    void gone(ClientSession client) {
        clients.remove(client);
    }

    List<Integer> linksUp() {
        return List.copyOf(links.keySet());
    }

    int clients() {
        return clients.size();
    }

    void closeAll(String why) {
        List.copyOf(connections).forEach(connection -> connection.end(why));
    }
}
