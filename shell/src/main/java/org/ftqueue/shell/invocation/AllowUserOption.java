package org.ftqueue.shell.invocation;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.config.AllowedUsers;
import picocli.CommandLine.Option;

/** {@code --allow-user}, for the commands that listen without TLS. */
public final class AllowUserOption {
    @Option(
            names = "--allow-user",
            paramLabel = "NAME,…",
            description = "Without TLS, also serve these users of this machine, by name or id (default: only your"
                    + " own user and root).")
    private List<String> lists = new ArrayList<>();

    /** Returns the users that the option names, or everybody if {@code insecure}. */
    public AllowedUsers users(boolean insecure) {
        return lists.stream()
                .map(list -> Invocation.checked(() -> AllowedUsers.parse(list)))
                .reduce(new AllowedUsers(List.of(), insecure), AllowedUsers::and);
    }
}
