package org.ftqueue.shell.packaging;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.environment.Environment;
import picocli.CommandLine;

/**
 * Entry point of the build: writes manual pages, the licences of the libraries on the class path, the change log and the systemd units
 * of the Debian package, and the wheel of the Python client. The same sources give the same bytes.
 */
final class PackageFiles {
    private static final String MAINTAINER = "FTQueue maintainers <maintainers@ftqueue.invalid>";

    private static final DateTimeFormatter CHANGED =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss xxxx", Locale.ENGLISH);

    private PackageFiles() {}

    /**
     * @param arguments the directory to write into; the version; its time in ISO 8601; the local Maven repository; the directory with
     *     licences that libraries do not bring along; the directory of the systemd units; the directory of the Python client
     */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        String version = arguments[1];
        OffsetDateTime time = OffsetDateTime.parse(arguments[2]);
        Path manual = Files.createDirectories(directory.resolve("man1"));
        for (CommandLine command : documented()) {
            ManualPage page = new ManualPage(command, version, time.toLocalDate());
            compress(manual.resolve(page.name() + ".1.gz"), page.text());
        }
        List<Path> libraries = Stream.of(System.getProperty("java.class.path").split(":"))
                .map(Path::of)
                .toList();
        Files.writeString(
                directory.resolve("licences.txt"),
                new Licences(Path.of(arguments[3]), Path.of(arguments[4])).of(libraries));
        compress(directory.resolve("changelog.gz"), changes(version, time));
        for (String unit :
                List.of("ftq@.service", "ftq-outbox@.service", "ftq-backup.service", "ftq-move-data@.service")) {
            Files.writeString(
                    directory.resolve(unit), ServiceUnit.ofPackage(Files.readString(Path.of(arguments[5], unit))));
        }
        PythonWheel.write(Path.of(arguments[6]), directory.resolve("python"), time.toLocalDateTime());
    }

    /** {@code ftq} itself, and each command below it with all that is below that. */
    static List<CommandLine> documented() {
        CommandLine root = FtqRoot.tree(Environment.ofProcess());
        return Stream.concat(Stream.of(root), root.getSubcommands().values().stream())
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .toList();
    }

    private static String changes(String version, OffsetDateTime time) {
        return "ftqueue (" + version + ") stable; urgency=medium\n\n"
                + "  * The changes are listed in /usr/share/doc/ftqueue/CHANGELOG.md.\n\n"
                + " -- " + MAINTAINER + "  " + CHANGED.format(time) + "\n";
    }

    /** As Debian wants its documents: as small as can be, and without the time at which that was done. */
    private static void compress(Path file, String text) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new Smallest(packed)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        byte[] bytes = packed.toByteArray();
        bytes[Smallest.HOW] = Smallest.AS_SMALL_AS_CAN_BE;
        Files.write(file, bytes);
    }

    private static final class Smallest extends GZIPOutputStream {
        /** The byte of the header that says how hard was tried (RFC 1952, XFL), and which Java leaves at 0. */
        static final int HOW = 8;

        static final byte AS_SMALL_AS_CAN_BE = 2;

        Smallest(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
