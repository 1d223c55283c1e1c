package org.ftqueue.lab.causal.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.causal.Action;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Need;
import org.ftqueue.lab.causal.Prerequisite;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.record.Recorded.Session;

/**
 * Writes {@code record.jsonl}, in the form of {@link RecordForm}. A record that cannot be written ends, with a line that
 * says so; the data centre goes on. Not safe for use by two threads.
 */
public final class RunRecord implements Closeable {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;
    private final Clock clock;
    private final Consumer<String> complaints;
    private JsonGenerator json;
    private boolean ended;
    /** Lines of earlier lives. */
    private int received;

    private int applied;

    private interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    private RunRecord(Path file, Clock clock, Consumer<String> complaints) {
        this.file = file;
        this.clock = clock;
        this.complaints = complaints;
    }

    /** Goes on below what is there; a line that a crash cut short is taken away. */
    public static RunRecord open(Path directory, Clock clock, Consumer<String> complaints) {
        return open(directory, clock, complaints, UnaryOperator.identity());
    }

    /** @param disk what stands before the file; nothing but for tests */
    static RunRecord open(Path directory, Clock clock, Consumer<String> complaints, UnaryOperator<OutputStream> disk) {
        RunRecord record = new RunRecord(directory.resolve(RecordForm.FILE), clock, complaints);
        try {
            FileChannel channel = FileChannel.open(record.file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel.truncate(endOfLastLine(record.file));
            channel.position(channel.size());
            record.countLines();
            OutputStream out = disk.apply(Channels.newOutputStream(channel));
            record.json = JSON.createGenerator(new BufferedOutputStream(out, BUFFER_BYTES));
            record.json.setPrettyPrinter(new MinimalPrettyPrinter(""));
        } catch (IOException e) {
            record.end(e);
        }
        return record;
    }

    /** For a run that is not recorded. */
    public static RunRecord none() {
        RunRecord record = new RunRecord(Path.of(RecordForm.FILE), () -> 0, line -> {});
        record.ended = true;
        return record;
    }

    private static long endOfLastLine(Path file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long end = in.length();
            while (end > 0) {
                in.seek(end - 1);
                if (in.read() == '\n') {
                    break;
                }
                end--;
            }
            return end;
        }
    }

    /** Every value is escaped, so that it cannot look like the kind of a line. */
    private void countLines() throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            String line;
            while ((line = lines.readLine()) != null) {
                received += line.contains("\"kind\":\"receive\"") ? 1 : 0;
                applied += line.contains("\"kind\":\"apply\"") ? 1 : 0;
            }
        }
    }

    /**
     * Writes down what an earlier life has kept and shown, and did not come to write down since it was killed.
     *
     * @param kept all writes of the log, in its order
     * @param done what the replica did of them again
     */
    public void restored(long time, int dataCentre, List<Write> kept, List<Action> done) {
        for (Write write : kept.subList(Math.min(received, kept.size()), kept.size())) {
            if (write.origin() == dataCentre) {
                String session = write.request().session().toString();
                receivedFromClient(time, new Session("session " + session, session), write);
            } else {
                receivedFromServer(time, write);
            }
        }
        done.stream()
                .filter(Action.Show.class::isInstance)
                .map(Action.Show.class::cast)
                .skip(applied)
                .forEach(show -> applied(time, show.write(), show.wins()));
    }

    public void started(
            long time, String run, int dataCentre, int dataCentres, int kept, Map<String, String> prerequisites) {
        line("start", time, fields -> {
            fields.writeNumberField("form", RecordForm.FORM);
            fields.writeStringField("run", run);
            fields.writeNumberField("dataCentre", dataCentre);
            fields.writeNumberField("dataCentres", dataCentres);
            fields.writeNumberField("kept", kept);
            fields.writeObjectFieldStart("prerequisites");
            for (Map.Entry<String, String> need : prerequisites.entrySet()) {
                fields.writeStringField(need.getKey(), need.getValue());
            }
            fields.writeEndObject();
        });
    }

    public void serverConnected(long time, int server, String address) {
        line("connect", time, fields -> {
            fields.writeNumberField("server", server);
            fields.writeStringField("address", address);
        });
    }

    public void clientConnected(long time, Session session, String address) {
        line("connect", time, fields -> {
            session(fields, session);
            fields.writeStringField("address", address);
        });
    }

    public void receivedFromServer(long time, Write write) {
        line("receive", time, fields -> inFull(fields, write));
    }

    public void receivedFromClient(long time, Session session, Write write) {
        line("receive", time, fields -> {
            session(fields, session);
            inFull(fields, write);
        });
    }

    public void stalled(long time, Write write, List<Need> needs) {
        line("stall", time, fields -> {
            reference(fields, write);
            fields.writeArrayFieldStart("waitsFor");
            for (Need need : needs) {
                fields.writeStartObject();
                if (need instanceof Dependency dependency) {
                    identity(fields, dependency);
                } else if (need instanceof Prerequisite prerequisite) {
                    fields.writeStringField("key", prerequisite.key());
                }
                fields.writeEndObject();
            }
            fields.writeEndArray();
        });
    }

    public void released(long time, Write write, long stalledNanos) {
        line("release", time, fields -> {
            reference(fields, write);
            fields.writeNumberField("stalledNanos", stalledNanos);
        });
    }

    public void applied(long time, Write write, boolean wins) {
        line("apply", time, fields -> {
            reference(fields, write);
            fields.writeBooleanField("wins", wins);
        });
    }

    public void sent(long time, Write write, int to) {
        line("send", time, fields -> {
            reference(fields, write);
            fields.writeNumberField("to", to);
        });
    }

    /** @param number of the put in the session */
    public void put(long time, Session session, long number, Write write) {
        line("put", time, fields -> {
            session(fields, session);
            fields.writeNumberField("number", number);
            reference(fields, write);
        });
    }

    /** @param write null if the key has no value */
    public void get(long time, Session session, String key, Write write) {
        line("get", time, fields -> {
            session(fields, session);
            fields.writeStringField("key", key);
            if (write != null) {
                reference(fields, write);
            }
        });
    }

    public void board(long time, Session session, List<Write> writes) {
        line("board", time, fields -> {
            session(fields, session);
            list(fields, "writes", writes.stream().map(Write::asDependency).toList());
        });
    }

    /** @param change {@code cut}, {@code heal} or {@code delay 5s} */
    public void link(long time, int to, String change) {
        line("link", time, fields -> {
            fields.writeNumberField("to", to);
            fields.writeStringField("change", change);
        });
    }

    public void stopped(long time) {
        line("stop", time, fields -> {});
    }

    private void line(String kind, long time, Fields fields) {
        if (ended) {
            return;
        }
        try {
            json.writeStartObject();
            json.writeNumberField("nanos", clock.monotonicNanos());
            json.writeStringField("kind", kind);
            json.writeNumberField("time", time);
            fields.write(json);
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (IOException e) {
            end(e);
        }
    }

    private static void session(JsonGenerator json, Session session) throws IOException {
        json.writeStringField("client", session.client());
        json.writeStringField("session", session.id());
    }

    private static void inFull(JsonGenerator json, Write write) throws IOException {
        json.writeObjectFieldStart("write");
        identity(json, write.asDependency());
        json.writeStringField("value", beginning(write.value()));
        list(json, "dependencies", write.dependencies());
        json.writeEndObject();
    }

    private static String beginning(String value) {
        if (value.length() <= RecordForm.MAX_VALUE_CHARACTERS) {
            return value;
        }
        int end = RecordForm.MAX_VALUE_CHARACTERS;
        // Half of a character could not be written.
        return value.substring(0, Character.isHighSurrogate(value.charAt(end - 1)) ? end - 1 : end);
    }

    private static void list(JsonGenerator json, String name, List<Dependency> writes) throws IOException {
        json.writeArrayFieldStart(name);
        for (Dependency write : writes) {
            json.writeStartObject();
            identity(json, write);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void reference(JsonGenerator json, Write write) throws IOException {
        json.writeObjectFieldStart("write");
        identity(json, write.asDependency());
        json.writeEndObject();
    }

    private static void identity(JsonGenerator json, Dependency write) throws IOException {
        json.writeStringField("key", write.key());
        json.writeNumberField("time", write.version().time());
        json.writeNumberField("dataCentre", write.origin());
        json.writeNumberField("number", write.number());
    }

    /** Hands what was written to the system. */
    public void flush() {
        if (!ended) {
            try {
                json.flush();
            } catch (IOException e) {
                end(e);
            }
        }
    }

    private void end(IOException cause) {
        ended = true;
        complaints.accept(file + " ends here; later events are not recorded: " + cause.getMessage());
    }

    @Override
    public void close() {
        flush();
        boolean wasWhole = !ended;
        ended = true;
        if (json != null) {
            try {
                json.close();
            } catch (IOException e) {
                if (wasWhole) {
                    complaints.accept(file + " may be incomplete: " + e.getMessage());
                }
            }
        }
    }
}
