package org.ftqueue.shell.command.test;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.ftqueue.shell.render.Visible;

/** Writes the results of {@code ftq test} in the XML format of JUnit, which CI servers display. */
public final class JunitReport {
    private JunitReport() {}

    /** Replaces the file, and creates its directory if needed. */
    public static void write(Path file, List<TestRun> runs) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        try (Writer out = Files.newBufferedWriter(file)) {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", "ftq test");
            xml.writeAttribute("tests", Integer.toString(runs.size()));
            xml.writeAttribute(
                    "failures",
                    Long.toString(runs.stream().filter(run -> !run.passed()).count()));
            xml.writeAttribute("errors", "0");
            xml.writeAttribute(
                    "time", seconds(runs.stream().mapToDouble(TestRun::seconds).sum()));
            for (TestRun run : runs) {
                write(run, xml);
            }
            xml.writeCharacters("\n");
            xml.writeEndElement();
            xml.writeCharacters("\n");
            xml.close();
        } catch (XMLStreamException unwritten) {
            throw new IOException(file + ": " + unwritten.getMessage(), unwritten);
        }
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
            xml.writeAttribute("message", legal(run.cause()));
            for (String line : run.transcript()) {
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
