package org.ftqueue.shell.command;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Gives the fields of a command and of its mixins their first values again, before each line that names the command is parsed. One object
 * serves all lines of a script, and the library resets only the fields of options. For one thread.
 */
final class FreshFields implements IParameterPreprocessor {
    private record First(
            Object owner, Field field, @Nullable Object value) {}

    private final List<First> firsts = new ArrayList<>();

    private FreshFields() {}

    /** Call it before the command is first parsed. The root's own fields are the state of the whole shell, and stay. */
    static void keepIn(CommandSpec command) {
        FreshFields fresh = new FreshFields();
        if (!(command.userObject() instanceof FtqRoot)) {
            fresh.note(command.userObject());
        }
        fresh.noteMixins(command);
        command.preprocessor(fresh);
    }

    private void noteMixins(CommandSpec command) {
        for (CommandSpec mixin : command.mixins().values()) {
            note(mixin.userObject());
            noteMixins(mixin);
        }
    }

    private void note(Object owner) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers())) {
                    field.setAccessible(true);
                    try {
                        firsts.add(new First(owner, field, field.get(owner)));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
        }
    }

    @Override
    public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
        try {
            for (First first : firsts) {
                first.field().set(first.owner(), first.value());
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return false;
    }
}
