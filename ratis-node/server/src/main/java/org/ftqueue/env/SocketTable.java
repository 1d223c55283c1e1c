package org.ftqueue.env;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * One of Linux's two tables of the TCP sockets in this network namespace. A Java program's connection to 127.0.0.1 is in the table for
 * IPv6, and curl's in that for IPv4. Each reading makes the kernel walk all its hash buckets, which takes milliseconds. It is no
 * snapshot: a row can be skipped while other sockets open or close.
 */
@FunctionalInterface
public interface SocketTable {
    /** The system property that hides the tables if it is {@code off}, so that tests on Linux see the rules of other systems. */
    String PROPERTY = "ftq.socketTables";

    /**
     * Shows rows to {@code wantsMore} until it returns false. Blocks; one thread at a time.
     *
     * @param remotePorts chooses the rows; the others are not parsed
     * @throws IOException if the table cannot be read
     */
    void read(IntPredicate remotePorts, Predicate<Row> wantsMore) throws IOException;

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
                .filter(file -> !"off".equals(System.getProperty(PROPERTY)) && Files.isReadable(file))
                .toList();
    }

    /** Opens a table for the life of the process, so that it can be read when connections have taken all file descriptors. */
    static SocketTable keptOpen(Path file) throws IOException {
        FileInputStream table = new FileInputStream(file.toFile());
        return (remotePorts, wantsMore) -> {
            table.getChannel().position(0);
            parse(table, remotePorts, wantsMore);
        };
    }

    /** Returns the rows of all tables; empty on a system without them. */
    static List<Row> rows() throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Path file : files()) {
            try (InputStream table = Files.newInputStream(file)) {
                parse(table, port -> true, rows::add);
            }
        }
        return rows;
    }

    /** Reads the text of a table, as proc_net(5) describes it, and leaves the stream open. */
    static void parse(InputStream table, IntPredicate remotePorts, Predicate<Row> wantsMore) throws IOException {
        // Decoding each row would take almost as long as the kernel needs to print it.
        byte[] bytes = new byte[1 << 14];
        boolean heading = true;
        int held = 0;
        int count;
        while ((count = table.read(bytes, held, bytes.length - held)) > 0) {
            int start = 0;
            int filled = held + count;
            for (int end = held; end < filled; end++) {
                if (bytes[end] == '\n') {
                    if (!heading && !show(bytes, start, end, remotePorts, wantsMore)) {
                        return;
                    }
                    heading = false;
                    start = end + 1;
                }
            }
            held = filled - start;
            System.arraycopy(bytes, start, bytes, 0, held);
        }
    }

    /** Returns whether more rows are wanted. The remote port has four digits, after the third colon. */
    private static boolean show(byte[] bytes, int start, int end, IntPredicate remotePorts, Predicate<Row> wantsMore)
            throws IOException {
        String line = new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
        try {
            int port = line.indexOf(':', line.indexOf(':', line.indexOf(':') + 1) + 1) + 1;
            return !remotePorts.test(Integer.parseInt(line, port, port + 4, 16)) || wantsMore.test(row(line));
        } catch (NoSuchElementException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("the table of sockets has a row of an unknown form: " + line, e);
        }
    }

    private static Row row(String line) throws IOException {
        StringTokenizer columns = new StringTokenizer(line);
        Ends ends = new Ends(address(after(1, columns)), address(columns.nextToken()));
        long user = Long.parseLong(after(4, columns));
        return new Row(ends, user, Long.parseLong(after(1, columns)));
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
