package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** No option outlives its line, in any command. */
class FreshFieldsTest {
    private static final Map<Class<?>, Object> OTHER_VALUES = Map.of(
            String.class,
            "stale",
            Path.class,
            Path.of("stale"),
            Duration.class,
            Duration.ofDays(77),
            Optional.class,
            Optional.of("stale"),
            boolean.class,
            true,
            int.class,
            77,
            Integer.class,
            77,
            long.class,
            77L,
            Long.class,
            77L);

    private final CommandLine root = TestEnvironment.tree();

    @Command
    private static final class Cache {
        private String config = "none";
    }

    @Command
    private static final class Caching {
        @Mixin
        private Cache cache = new Cache();
    }

    @Test
    void aFieldThatIsNoOptionIsResetToo() {
        Caching caching = new Caching();
        CommandLine command = new CommandLine(caching);
        FreshFields.keepIn(command.getCommandSpec());
        caching.cache.config = "staging";
        var unused = command.parseArgs();
        assertThat(caching.cache.config).isEqualTo("none");
    }

    @Test
    void eachCommandBeginsALineAsItBeganItsFirst() throws IllegalAccessException {
        List<CommandLine> all = commands(root).toList();
        assertThat(all).hasSizeGreaterThan(150);
        all.forEach(command -> command.getCommandSpec().parser().collectErrors(true));
        for (CommandLine command : all) {
            CommandSpec spec = command.getCommandSpec();
            parse(spec, List.of());
            Map<String, String> first = values(spec);

            for (OptionSpec option : spec.options()) {
                parse(
                        spec,
                        option.arity().max() == 0
                                ? List.of(option.longestName())
                                : List.of(option.longestName(), "7", "8", "9"));
                for (Object owner : owners(spec)) {
                    for (Field field : fields(owner)) {
                        if (!Modifier.isFinal(field.getModifiers()) && OTHER_VALUES.containsKey(field.getType())) {
                            field.set(owner, OTHER_VALUES.get(field.getType()));
                        }
                    }
                }
                parse(spec, List.of());
                assertThat(values(spec))
                        .as("%s after %s", spec.qualifiedName(), option.longestName())
                        .isEqualTo(first);
            }
        }
    }

    /** A reset puts the first object back, and so cannot undo a change inside it. */
    @Test
    void noCommandHasAnObjectThatCouldKeepState() throws IllegalAccessException {
        List<String> found = new ArrayList<>();
        for (CommandLine command : commands(root).toList()) {
            for (Object owner : owners(command.getCommandSpec())) {
                for (Field field : fields(owner)) {
                    Object value = field.get(owner);
                    boolean ofParser = Arrays.stream(field.getAnnotations())
                            .anyMatch(
                                    annotation -> annotation.annotationType().getEnclosingClass() == CommandLine.class);
                    if (value != null && !ofParser && !keepsNothing(value)) {
                        found.add(field.toString());
                    }
                }
            }
        }
        assertThat(found).isEmpty();
    }

    private static boolean keepsNothing(Object value) {
        return Stream.of(
                                String.class,
                                Number.class,
                                Boolean.class,
                                Enum.class,
                                Duration.class,
                                Path.class,
                                RowOptions.class)
                        .anyMatch(type -> type.isInstance(value))
                || value.equals(Optional.empty())
                || Stream.of(List.of(), Set.of(), Map.of()).anyMatch(empty -> empty.getClass() == value.getClass());
    }

    private void parse(CommandSpec command, List<String> arguments) {
        Stream<String> names = Stream.of(command.qualifiedName().split(" ", -1)).skip(1);
        var unused = root.parseArgs(Stream.concat(names, arguments.stream()).toArray(String[]::new));
    }

    private static Map<String, String> values(CommandSpec command) throws IllegalAccessException {
        Map<String, String> values = new HashMap<>();
        for (ArgSpec argument : command.args()) {
            if (argument.group() == null) {
                values.put(argument.toString(), argument.getValue() + " " + argument.originalStringValues());
            }
        }
        for (Object owner : owners(command)) {
            for (Field field : fields(owner)) {
                values.put(field.toString(), String.valueOf(field.get(owner)));
            }
        }
        return values;
    }

    private static Stream<CommandLine> commands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(FreshFieldsTest::commands));
    }

    private static List<Object> owners(CommandSpec command) {
        List<Object> owners = new ArrayList<>();
        if (!(command.userObject() instanceof FtqRoot)) {
            owners.add(command.userObject());
        }
        command.mixins().values().forEach(mixin -> owners.addAll(owners(mixin)));
        return owners;
    }

    private static List<Field> fields(Object owner) {
        List<Field> fields = Stream.<Class<?>>iterate(owner.getClass(), type -> type != null, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
        fields.forEach(field -> field.setAccessible(true));
        return fields;
    }
}
