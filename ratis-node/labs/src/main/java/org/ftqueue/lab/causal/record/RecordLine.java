package org.ftqueue.lab.causal.record;

import java.util.List;
import java.util.Optional;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Need;
import org.ftqueue.lab.causal.Prerequisite;
import org.ftqueue.lab.causal.Version;

/** From a line to what it says. */
final class RecordLine {

    private RecordLine() {}

    /** @throws IllegalArgumentException that says what is wrong with the line, as in "has no 'kind'" */
    static Recorded parse(String text) {
        JsonLine line = JsonLine.parse(text);
        long nanos = line.number("nanos");
        long time = line.number("time");
        String kind = line.text("kind");
        return switch (kind) {
            case "start" -> start(line, nanos, time);
            case "connect" ->
                new Recorded.Connect(
                        nanos,
                        time,
                        line.has("server") ? "server " + line.number("server") : line.text("client"),
                        line.text("address"));
            case "receive" -> receive(line, nanos, time);
            case "stall" -> new Recorded.Stall(nanos, time, write(line), needs(line.objects("waitsFor")));
            case "release" -> new Recorded.Release(nanos, time, write(line), line.number("stalledNanos"));
            case "apply" -> new Recorded.Apply(nanos, time, write(line), line.flag("wins"));
            case "send" -> new Recorded.Send(nanos, time, write(line), line.id("to"));
            case "put" -> new Recorded.Put(nanos, time, session(line), line.number("number"), write(line));
            case "get" ->
                new Recorded.Get(
                        nanos,
                        time,
                        session(line),
                        line.text("key"),
                        line.optionalObject("write").map(RecordLine::dependency));
            case "board" -> new Recorded.Board(nanos, time, session(line), dependencies(line.objects("writes")));
            case "link" -> new Recorded.Link(nanos, time, line.id("to"), line.text("change"));
            case "stop" -> new Recorded.Stop(nanos, time);
            default -> throw new IllegalArgumentException("is of the unknown kind '" + kind + "'");
        };
    }

    private static Recorded.Start start(JsonLine line, long nanos, long time) {
        long form = line.number("form");
        if (form != RecordForm.FORM) {
            throw new IllegalArgumentException("has format " + form + "; this program reads format " + RecordForm.FORM);
        }
        return new Recorded.Start(
                nanos, time, line.text("run"), line.id("dataCentre"), line.id("dataCentres"), line.number("kept"));
    }

    private static Recorded.Receive receive(JsonLine line, long nanos, long time) {
        JsonLine write = line.object("write");
        return new Recorded.Receive(
                nanos,
                time,
                dependency(write),
                write.text("value"),
                dependencies(write.objects("dependencies")),
                line.has("client") ? Optional.of(session(line)) : Optional.empty());
    }

    private static Recorded.Session session(JsonLine line) {
        return new Recorded.Session(line.text("client"), line.text("session"));
    }

    private static Dependency write(JsonLine line) {
        return dependency(line.object("write"));
    }

    private static Dependency dependency(JsonLine write) {
        return new Dependency(
                write.text("key"), new Version(write.number("time"), write.id("dataCentre")), write.number("number"));
    }

    private static List<Dependency> dependencies(List<JsonLine> writes) {
        return writes.stream().map(RecordLine::dependency).toList();
    }

    private static List<Need> needs(List<JsonLine> needs) {
        return needs.stream()
                .map(need -> need.has("time") ? (Need) dependency(need) : new Prerequisite(need.text("key")))
                .toList();
    }
}
