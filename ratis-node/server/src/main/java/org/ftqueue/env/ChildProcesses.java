package org.ftqueue.env;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.tls.AccessKey;

/** The only way to start another program. It does not inherit the secrets that this one was given in variables. Thread-safe. */
public final class ChildProcesses {
    private static final String PREFIX = "FTQ_";
    private static final Set<String> ALWAYS_SECRET =
            Set.of("FTQ_ACCESS_KEY", "FTQ_PASSWORD", "FTQ_DATABASE_URL", "FTQ_DATABASE_PASSWORD", "FTQ_URL_SECRET");

    private ChildProcesses() {}

    /** Returns a builder whose environment is that of this process without its {@linkplain #secrets secrets}. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        secrets(builder.environment()).keySet().forEach(builder.environment()::remove);
        return builder;
    }

    /** Returns the variables of FTQueue that are for an access key or a password, or hold an access key or a private key. */
    public static Map<String, String> secrets(Map<String, String> variables) {
        return variables.entrySet().stream()
                .filter(variable -> isSecret(variable.getKey(), variable.getValue()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static boolean isSecret(String name, String value) {
        boolean holdsKey = value.contains(AccessKey.PREFIX) || value.contains("PRIVATE KEY-----");
        return ALWAYS_SECRET.contains(name) || (name.startsWith(PREFIX) && holdsKey);
    }
}
