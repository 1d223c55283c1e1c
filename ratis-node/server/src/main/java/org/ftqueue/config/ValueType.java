package org.ftqueue.config;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.text.Numbers;
import org.ftqueue.text.Unit;

/**
 * The values that a key can have.
 *
 * @param says  which they are, as a message says what was expected: "must be …"
 * @param unit  of a number; empty for other values
 * @param parse empty for a text that is not one of them
 */
public record ValueType<T>(String says, String unit, Function<String, Optional<T>> parse) {
    private static final Pattern PATH = Pattern.compile("[^\\x00]+");
    private static final Pattern CLUSTER_NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,252})");
    private static final Pattern IPV6 = Pattern.compile("(?=.*:.*:)[0-9A-Fa-f:.]{2,45}(%[A-Za-z0-9._-]+)?");
    private static final Pattern MULTICAST = Pattern.compile(
            "(22[4-9]|23[0-9])(\\.(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])){3}|(?i)ff[0-9a-f]{2}:[0-9a-f:]{2,40}");
    private static final Pattern WILDCARD = Pattern.compile("0+(\\.0+){3}|(?=.*::)[0:]*");

    /** Returns the end of the message for a wrong value that may have been typed in another unit; empty for others. */
    String unitHint(String wrong) {
        return Unit.withSymbol(unit)
                .filter(known -> !wrong.matches("[-0-9_]*"))
                .map(known ->
                        "; the number counts " + unit + ", or has a unit as in " + (known.isOfTime() ? "2s" : "10MiB"))
                .orElse("");
    }

    public static ValueType<String> clusterName() {
        return text("1 to 64 letters, digits, - or _", CLUSTER_NAME);
    }

    static ValueType<String> directory() {
        return text("the path of a directory", PATH);
    }

    static ValueType<String> path() {
        return text("a path", PATH);
    }

    static ValueType<NodeId> nodeId() {
        return parsedBy("a node id such as n1", NodeId::parse);
    }

    /** An address for others to connect to. */
    public static ValueType<String> host() {
        return new ValueType<>(
                "a host name or IP address that others can reach, without a port",
                "",
                text -> Optional.of(text).filter(host -> isHost(host) && !isWildcard(host)));
    }

    /** An address to listen on. */
    public static ValueType<String> bind() {
        return new ValueType<>(
                "a host name or IP address without a port, or 0.0.0.0 or :: for all addresses of the machine",
                "",
                text -> Optional.of(text).filter(ValueType::isHost));
    }

    static ValueType<String> region() {
        return text("1 to 32 lower-case letters, digits or -", Pattern.compile("[a-z0-9-]{1,32}"));
    }

    /** A slash at the end is dropped. */
    static ValueType<String> baseUrl() {
        ValueType<String> url = text(
                "http:// or https:// with a host and an optional port",
                Pattern.compile("https?://([\\w.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?/?"));
        return new ValueType<>(
                url.says, "", url.parse.andThen(value -> value.map(text -> text.replaceFirst("/$", ""))));
    }

    public static ValueType<Integer> port() {
        return whole(1, 65_535, "port");
    }

    static ValueType<TlsConfig.Mode> tlsMode() {
        return either(TlsConfig.Mode.REQUIRED, TlsConfig.Mode.OPTIONAL);
    }

    public static ValueType<Boolean> truth() {
        return either(true, false);
    }

    public static ValueType<String> multicastAddress() {
        return text("an IP address from 224.0.0.0 to 239.255.255.255, or one that begins with ff", MULTICAST);
    }

    public static ValueType<String> interfaceName() {
        return text("the name of a network interface such as eth0", Pattern.compile("[^\\s\\x00/]{1,64}"));
    }

    public static ValueType<Integer> whole(int min, int max, String unit) {
        ValueType<Long> wide = whole((long) min, max, unit);
        return new ValueType<>(wide.says, unit, wide.parse.andThen(value -> value.map(Long::intValue)));
    }

    /** Digits may be grouped: 1_000_000. A duration or a size may have its own unit: 2s, 10GiB. */
    public static ValueType<Long> whole(long min, long max, String unit) {
        Optional<Unit> measured = Unit.withSymbol(unit);
        return new ValueType<>("a number from " + min + " to " + max, unit, text -> {
            try {
                String plain = Numbers.ungrouped(text.replace("_", ""));
                long number = measured.isPresent() ? measured.get().parse(plain) : Long.parseLong(plain);
                return Optional.of(number).filter(value -> value >= min && value <= max);
            } catch (IllegalArgumentException notOne) {
                return Optional.empty();
            }
        });
    }

    private static ValueType<String> text(String says, Pattern form) {
        return new ValueType<>(
                says,
                "",
                text -> Optional.of(text).filter(value -> form.matcher(value).matches()));
    }

    private static <T> ValueType<T> either(T one, T other) {
        return new ValueType<>(
                one + " or " + other,
                "",
                text -> Stream.of(one, other)
                        .filter(value -> value.toString().equals(text))
                        .findFirst());
    }

    public static <T> ValueType<T> parsedBy(String says, Function<String, T> parser) {
        return new ValueType<>(says, "", text -> {
            try {
                return Optional.of(parser.apply(text));
            } catch (IllegalArgumentException notOne) {
                return Optional.empty();
            }
        });
    }

    private static boolean isHost(String text) {
        return HOST_NAME.matcher(text).matches() || IPV6.matcher(text).matches();
    }

    private static boolean isWildcard(String host) {
        return WILDCARD.matcher(host).matches();
    }
}
