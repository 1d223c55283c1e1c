package org.ftqueue.shell.command.labs.causal.client;

import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;

/** What a client is told as results, in the chosen format. What a person would only be reminded of is left out. */
public record OutputView(Output output) implements ClientView {
    private static final Table<Write> BOARD = new Table<Write>()
            .column(Column.notPlain("version"), Write::version)
            .column(Column.everywhere("key"), Write::key)
            .column(Column.everywhere("value"), Write::value)
            .column(Column.onlyData("time"), write -> write.version().time())
            .column(Column.onlyData("dataCentre"), write -> write.version().dataCentre());

    private static final Table<Dependency> DEPENDENCIES = new Table<Dependency>()
            .column(Column.everywhere("key"), Dependency::key)
            .column(Column.everywhere("version"), Dependency::version)
            .column(Column.onlyData("time"), dependency -> dependency.version().time())
            .column(Column.onlyData("dataCentre"), Dependency::origin)
            .column(Column.onlyData("number"), Dependency::number);

    @Override
    public void told(Told told) {
        if (told instanceof Told.Written written) {
            output.print(written(written));
        } else if (told instanceof Told.Waits) {
            remarks(told);
        } else if (told instanceof Told.Value value) {
            output.print(Result.one(
                    Field.notPlain("version", value.write().version()),
                    Field.notPlain("key", value.write().key()),
                    Field.everywhere("value", value.write().value()),
                    time(value.write().version()),
                    dataCentre(value.write().version())));
        } else if (told instanceof Told.Board board) {
            output.print(BOARD.of("board", board.writes()));
        } else if (told instanceof Told.Time time) {
            tell(time);
        } else if (told instanceof Told.Context context) {
            context(context);
        } else {
            TalkLines.of(told).forEach(output::remark);
        }
    }

    private static Result written(Told.Written written) {
        Write write = written.write();
        return Result.one(
                Field.everywhere("version", write.version()),
                Field.notPlain("key", write.key()),
                Field.notPlain("value", write.value()),
                Field.notPlain("waitedMillis", written.waited().toMillis()),
                time(write.version()),
                dataCentre(write.version()));
    }

    /** A sentence where people read or expect it, and a number for programs. */
    private void tell(Told.Time time) {
        if (output.format().isData()) {
            output.print(Result.one(Field.everywhere("time", time.lamportTime())));
        } else {
            output.tell(TalkLines.time(time.lamportTime()));
        }
    }

    private void context(Told.Context context) {
        remarks(context);
        output.print(DEPENDENCIES.of(
                "dependencies",
                context.dependencies(),
                Field.onlyData("client", context.client()),
                Field.onlyData("home", context.home()),
                Field.onlyData("time", context.lamportTime())));
    }

    private void remarks(Told told) {
        if (output.forPeople()) {
            TalkLines.of(told).forEach(output::remark);
        }
    }

    private static Field time(Version version) {
        return Field.onlyData("time", version.time());
    }

    private static Field dataCentre(Version version) {
        return Field.onlyData("dataCentre", version.dataCentre());
    }

    @Override
    public void warning(String line) {
        output.remark("ftq: " + line);
    }
}
