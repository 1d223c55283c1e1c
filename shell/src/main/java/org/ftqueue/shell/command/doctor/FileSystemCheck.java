package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Where a data directory lies.
 *
 * @param keptMebibytes with less free, a leader refuses what adds to the state
 * @param store         the file system, asked when the check runs: a dead network drive does not answer
 */
record FileSystemCheck(String subject, int keptMebibytes, Store store) implements Check {
    private static final long MEBIBYTE = 1 << 20;
    /** Two snapshots and the log since the older one, of twice 1 GiB, fit in three gigabytes. */
    private static final long LITTLE_BYTES = 3 * 1024 * MEBIBYTE;

    private static final long TOO_LITTLE_BYTES = 100 * MEBIBYTE;
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs", "devtmpfs");
    private static final Set<String> OF_A_CONTAINER = Set.of("overlay", "aufs");

    /** What the system says of a file system. */
    record Facts(String type, long usableBytes) {}

    @FunctionalInterface
    interface Store {
        Facts facts() throws java.io.IOException;
    }

    @Override
    public String name() {
        return "disk";
    }

    @Override
    public List<Finding> examine() throws java.io.IOException {
        Facts facts = store.facts();
        return List.of(ofType(facts.type().toLowerCase(Locale.ROOT)), ofSpace(facts.usableBytes()));
    }

    private Finding ofType(String type) {
        if (IN_MEMORY.contains(type)) {
            return warning(
                    "the directory is in memory (" + type + "): a restart of the machine loses all of it",
                    "choose a data directory on a disk");
        }
        if (OF_A_CONTAINER.contains(type)) {
            return warning(
                    "the directory is in a container's writable layer (" + type + ") and is deleted with the container",
                    "mount a volume for the data directory");
        }
        if (isRemote(type)) {
            return warning(
                    "the directory is on a network file system (" + type + "): fsync is slow, and not always reliable",
                    "choose a data directory on a disk of this machine");
        }
        return ok("the directory is on " + type);
    }

    private static boolean isRemote(String type) {
        return type.startsWith("nfs")
                || type.startsWith("smb")
                || type.startsWith("fuse")
                || Set.of("cifs", "afs", "ceph", "9p", "glusterfs", "virtiofs").contains(type);
    }

    private Finding ofSpace(long usable) {
        String found = usable / MEBIBYTE + " MiB are free";
        if (usable < Math.max(TOO_LITTLE_BYTES, keptMebibytes * MEBIBYTE)) {
            return failed(
                    found,
                    "free up disk space: with less than " + keptMebibytes
                            + " MiB a leader rejects requests that add data, and a node that cannot write stops itself");
        }
        return usable < LITTLE_BYTES
                ? warning(found, "free up disk space: allow 1 GiB plus the size of your items")
                : ok(found);
    }
}
