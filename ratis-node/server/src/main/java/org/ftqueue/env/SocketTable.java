package org.ftqueue.env;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.StringTokenizer;
import java.util.function.Predicate;

/**
 * One of Linux's two tables of the TCP sockets in this network namespace. A Java program's connection to 127.0.0.1 is in the table for
 * IPv6, and curl's in that for IPv4. Each reading makes the kernel walk all its hash buckets, which takes milliseconds. It is no
 * snapshot: a row can be skipped while other sockets open or close.
 */
@FunctionalInterface
public interface SocketTable {
    /**
     * Shows the rows to {@code wantsMore} until it returns false. Blocks; one thread at a time.
     *
     * @throws IOException if the table cannot be read
     */
    void read(Predicate<Row> wantsMore) throws IOException;

    /** The two addresses of a socket. An IPv4-mapped address is the IPv4 address. */
    record Ends(InetSocketAddress local, InetSocketAddress remote) {}

    /**
     * One socket.
     *
     * @param user the id of the user who has created it; meaningless unless {@code live}, since Linux lists a closed socket as root's
     * @param inode by which {@code /proc/PID/fd} names it; 0 if no process has it open
     */
    record Row(Ends ends, long user, long inode) {
        /** Returns whether a process still has it open. */
        public boolean live() {
            return inode != 0;
        }

        /** Returns whether it waits for connections. */
        public boolean listens() {
            return ends.remote().getPort() == 0;
        }
    }

    /** Returns the files of the tables that this system has. They are below {@code self}, which systemd's ProcSubset= leaves visible. */
    static List<Path> files() {
        return List.of(Path.of("/proc/self/net/tcp6"), Path.of("/proc/self/net/tcp")).stream()
                .filter(Files::isReadable)
                .toList();
    }

    /** Opens a table for the life of the process, so that it can be read when connections have taken all file descriptors. */
    static SocketTable keptOpen(Path file) throws IOException {
        FileInputStream table = new FileInputStream(file.toFile());
        return wantsMore -> {
            table.getChannel().position(0);
            parse(table, wantsMore);
        };
    }

    /** Returns the rows of all tables; empty on a system without them. */
    static List<Row> rows() throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Path file : files()) {
            try (InputStream table = Files.newInputStream(file)) {
                parse(table, rows::add);
            }
        }
        return rows;
    }

    /** Reads the text of a table, as proc_net(5) describes it, and leaves the stream open. */
    static void parse(InputStream table, Predicate<Row> wantsMore) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(table, StandardCharsets.US_ASCII));
        String line = lines.readLine();
        while (line != null) {
            line = lines.readLine();
            if (line != null && !wantsMore.test(row(line))) {
                return;
            }
        }
    }

    private static Row row(String line) throws IOException {
        try {
            StringTokenizer columns = new StringTokenizer(line);
            Ends ends = new Ends(address(after(1, columns)), address(columns.nextToken()));
            long user = Long.parseLong(after(4, columns));
            return new Row(ends, user, Long.parseLong(after(1, columns)));
        } catch (NoSuchElementException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("the table of sockets has a row of an unknown form: " + line, e);
        }
    }

    private static String after(int skipped, StringTokenizer columns) {
        for (int i = 0; i < skipped; i++) {
            columns.nextToken();
        }
        return columns.nextToken();
    }

    /** The address is printed as words of 32 bits in the byte order of the machine. */
    private static InetSocketAddress address(String text) throws IOException {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at + 8 <= colon; at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(text, at, at + 8, 16));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes.array()), Integer.parseInt(text, colon + 1, text.length(), 16));
    }
}
