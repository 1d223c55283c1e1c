package org.ftqueue.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.text.TextException;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;

/** The characters of a configuration file. */
public final class ConfigText {
    private static final int MAX_BYTES = 1 << 20;

    private ConfigText() {}

    /** @throws ConfigException if it cannot be read, is too long or is not text */
    public static String read(Path file) {
        return read(file, "'ftq config example' prints one");
    }

    /**
     * The same for a file of another kind.
     *
     * @param example where to find one, as the message about a missing file ends
     */
    public static String read(Path file, String example) {
        return read(file, example, MAX_BYTES);
    }

    /** The same with another limit on its size. */
    public static String read(Path file, String example, int maxBytes) {
        if (Files.isDirectory(file)) {
            throw unreadable(file, "is a directory, not a file");
        }
        byte[] text;
        try (TextLines lines = new TextLines(
                new TextReader(file.toString(), Files.newInputStream(file)), TextLines.End.ANY, maxBytes)) {
            text = lines.rest();
        } catch (TextException e) {
            throw new ConfigException(List.of(file + ":" + e.line() + ": " + e.problem()));
        } catch (NoSuchFileException e) {
            throw unreadable(file, "no such file; " + example);
        } catch (IOException e) {
            throw unreadable(file, problem(e));
        }
        if (text.length > maxBytes) {
            throw unreadable(file, "longer than " + maxBytes + " bytes, the limit for a configuration file");
        }
        return new String(text, StandardCharsets.UTF_8);
    }

    static String problem(IOException e) {
        return "cannot be read: " + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage());
    }

    /** A setting on a line of its own. */
    public static void line(StringBuilder out, String indent, ConfigKey<?> key, Object value) {
        out.append(indent).append(key.name()).append(": ").append(value).append('\n');
    }

    /** The part of an entry that says where a process is found, and where it listens if that is elsewhere. */
    public static String host(String host, String bind) {
        return ", host: " + quoted(host) + (bind.equals(host) ? "" : ", bind: " + quoted(bind));
    }

    public static void limits(StringBuilder out, QueueLimits limits) {
        out.append("limits:\n");
        line(out, "  ", ConfigKeys.MAX_QUEUES, limits.maxQueues());
        line(out, "  ", ConfigKeys.MAX_ITEMS, limits.maxItemsPerQueue());
        line(out, "  ", ConfigKeys.MAX_BYTES, limits.maxBytesPerQueue());
    }

    /** A value that YAML takes as it is. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static ConfigException unreadable(Path file, String problem) {
        return new ConfigException(List.of(file + ": " + problem));
    }
}
