package org.ftqueue.shell.command.test;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.ftqueue.shell.render.Visible;

/**
 * Writes the results of {@code ftq test} in the XML format of JUnit, which CI servers display. Each update writes only what has changed.
 * For one thread.
 */
public final class JunitReport {
    /** The start of the file has this length whatever its figures are, so that it can be replaced. */
    private static final int HEAD_BYTES = 192;

    private final Path file;

    /** The figures and the end in the file of the runs that will not change any more. */
    private int settled;

    private int failures;
    private double seconds;
    private long settledEnd = HEAD_BYTES;

    /** Creates a report that replaces this file at its first update. */
    public JunitReport(Path file) {
        this.file = file;
    }

    /** Shows these runs, of which only the last may still change. Does nothing for a pipe, which cannot take back what it has got. */
    public void update(List<TestRun> runs) throws IOException {
        if (isPipe()) {
            return;
        }
        createDirectory();
        if (!Files.exists(file) || Files.size(file) < settledEnd) {
            // A script may have removed the file.
            settled = 0;
            failures = 0;
            seconds = 0;
            settledEnd = HEAD_BYTES;
        }
        try (SeekableByteChannel channel =
                Files.newByteChannel(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            OutputStream out = Channels.newOutputStream(channel);
            channel.position(settledEnd);
            for (; settled < runs.size() - 1; settled++) {
                TestRun run = runs.get(settled);
                out.write(testcase(run));
                failures += run.passed() ? 0 : 1;
                seconds += run.seconds();
            }
            settledEnd = channel.position();
            TestRun last = runs.get(settled);
            out.write(testcase(last));
            out.write(tail());
            channel.truncate(channel.position()).position(0);
            out.write(head(runs.size(), failures + (last.passed() ? 0 : 1), seconds + last.seconds()));
        }
    }

    /** Writes the whole report, and creates its directory if needed. */
    public void finish(List<TestRun> runs) throws IOException {
        createDirectory();
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            out.write(head(
                    runs.size(),
                    runs.stream().filter(run -> !run.passed()).count(),
                    runs.stream().mapToDouble(TestRun::seconds).sum()));
            for (TestRun run : runs) {
                out.write(testcase(run));
            }
            out.write(tail());
        }
    }

    private boolean isPipe() {
        return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    private void createDirectory() throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    private static byte[] head(int tests, long failures, double seconds) {
        String head = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"ftq test\" tests=\"" + tests
                + "\" failures=\"" + failures + "\" errors=\"0\" time=\"" + seconds(seconds) + "\">";
        return (head + " ".repeat(HEAD_BYTES - head.length())).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] tail() {
        return "\n</testsuite>\n".getBytes(StandardCharsets.UTF_8);
    }

    private byte[] testcase(TestRun run) throws IOException {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            write(run, xml);
            xml.close();
        } catch (XMLStreamException unwritten) {
            throw new IOException(file + ": " + unwritten.getMessage(), unwritten);
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void write(TestRun run, XMLStreamWriter xml) throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "ftq");
        xml.writeAttribute("name", legal(run.name()));
        xml.writeAttribute("file", legal(run.script().toString()));
        xml.writeAttribute("time", seconds(run.seconds()));
        if (!run.passed()) {
            xml.writeStartElement("failure");
            xml.writeAttribute(
                    "message",
                    legal(run.cause()
                            + run.rerun()
                                    .map("; to repeat these faults: "::concat)
                                    .orElse("")));
            for (String line : run.details()) {
                xml.writeCharacters(legal(line) + "\n");
            }
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    /** XML 1.0 has no way to write control characters and these two. */
    private static String legal(String line) {
        return Visible.line(line).replaceAll("[\\x{FFFE}\\x{FFFF}]", "?");
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }
}
