package org.ftqueue.env;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Scanner;

/** The numeric ids of the operating system's users. */
public final class UserIds {
    /** The id of root. */
    public static final long ROOT = 0;

    private static final long ALL_IDS = 0xFFFF_FFFFL;
    private static final long USUAL_OVERFLOW = 65_534;

    private UserIds() {}

    /**
     * Returns the id of the user with this name, or the number that is given in place of a name. May ask the name service.
     *
     * @throws IOException if there is no such user
     */
    public static long of(String user) throws IOException {
        if (user.matches("[0-9]{1,10}")) {
            return Long.parseLong(user);
        }
        Process id = ChildProcesses.builder(List.of("id", "-u", "--", user))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (Scanner answer = new Scanner(id.getInputStream(), StandardCharsets.US_ASCII)) {
            if (!answer.hasNextLong()) {
                throw new IOException(
                        "this machine has no user '" + user + "'; correct the name, or give the user's id");
            }
            return answer.nextLong();
        }
    }

    /**
     * Returns the id that Linux shows for each user who has no id in this process's user namespace. It is empty where all users have one,
     * as outside containers: there 65534 is only the user {@code nobody}.
     */
    static OptionalLong overflow() throws IOException {
        Path map = Path.of("/proc/self/uid_map");
        if (!Files.exists(map) || mapsAll(Files.readAllLines(map))) {
            return OptionalLong.empty();
        }
        Path setting = Path.of("/proc/sys/kernel/overflowuid");
        return OptionalLong.of(
                Files.isReadable(setting)
                        ? Long.parseLong(Files.readAllLines(setting).get(0).strip())
                        : USUAL_OVERFLOW);
    }

    /** Each line is a range, and ends with its length; see user_namespaces(7). */
    static boolean mapsAll(List<String> ranges) {
        return ranges.stream()
                        .mapToLong(range -> Long.parseLong(range.substring(range.lastIndexOf(' ') + 1)))
                        .sum()
                == ALL_IDS;
    }
}
