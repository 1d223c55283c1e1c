package org.ftqueue.internal.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.client.NodeAddress;

/**
 * Reads addresses and paths from a cluster's file that ftq has not resolved, such as one that an earlier release chose. It accepts them
 * only as literal values. Python's {@code _plain_yaml.py} has the same rules, and {@code cluster-files.txt} tests both.
 */
final class PlainYaml {
    private static final Set<String> PATHS = Set.of("data", "certificate", "authority");
    private static final Set<String> OF_NODE = Set.of("host", "binary");
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    /** A plain scalar that YAML does not take literally: an anchor, an alias, a tag, a block, an explicit key, a merge or null. */
    private static final Pattern SPECIAL = Pattern.compile("[&*!|>?'\"].*|<<|~|(?i:null)");

    private static final Pattern TOKEN = Pattern.compile("""
            \\#[^\\n]* | (?<bound> [{}] | -(?=\\s) )
            | (?: '(?<single>(?:[^'\\n]++|'')*+)' | "(?<double>(?:[^"\\\\\\n]++|\\\\["\\\\])*+)"
                | (?!\\s) (?<plain>(?:[^\\s{}\\[\\],:]++ | :(?=[^\\s{}\\[\\],]) | \\ ++(?=[^\\s\\#{}\\[\\],:]))++)
            ) (?<key>[\\ \\t]*+:)?
            """, Pattern.COMMENTS);

    private PlainYaml() {}

    /** Returns {@code addresses}, and the paths that the file names; empty if it has no nodes, or any of that is in doubt. */
    static Optional<Map<String, String>> read(String yaml) {
        Map<String, String> found = new HashMap<>();
        List<Map<String, String>> nodes = new ArrayList<>(List.of(new HashMap<>()));
        String key = "";
        for (Matcher token = TOKEN.matcher(yaml); token.find(); ) {
            boolean special = token.group("plain") != null
                    && SPECIAL.matcher(token.group("plain")).matches();
            Map<String, String> owner = PATHS.contains(key) ? found : nodes.get(nodes.size() - 1);
            if (token.group("bound") != null) {
                nodes.add(new HashMap<>());
                key = "";
            } else if (token.group("key") != null || token.group().startsWith("?")) {
                if (special) {
                    return Optional.empty();
                }
                key = scalar(token);
            } else if ((PATHS.contains(key) || OF_NODE.contains(key))
                    && !token.group().startsWith("#")
                    // A second value continues the first.
                    && (special || owner.put(key, scalar(token)) != null)) {
                return Optional.empty();
            }
        }
        List<String> addresses = new ArrayList<>();
        nodes.removeIf(Map::isEmpty);
        for (Map<String, String> node : nodes) {
            String port = node.getOrDefault("binary", "");
            if (!PORT.matcher(port).matches()) {
                return Optional.empty();
            }
            addresses.add(new NodeAddress(node.getOrDefault("host", "127.0.0.1"), Integer.parseInt(port)).toString());
        }
        found.put("addresses", String.join(",", addresses));
        return addresses.isEmpty() ? Optional.empty() : Optional.of(found);
    }

    private static String scalar(Matcher token) {
        if (token.group("single") != null) {
            return token.group("single").replace("''", "'");
        }
        return token.group("double") != null ? token.group("double").translateEscapes() : token.group("plain");
    }
}
