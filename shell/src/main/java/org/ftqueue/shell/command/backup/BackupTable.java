package org.ftqueue.shell.command.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.restore.RestoreNotes;
import org.ftqueue.statemachine.Replica;

/** What is told of a backup. */
final class BackupTable {

    private BackupTable() {}

    /** One that was just written, with the state of this node. */
    static Result of(Path file, BackupHeader header, NodeId node) {
        List<Field> fields = about(file, header);
        fields.add(Field.notPlain("node", node));
        return Result.one(fields);
    }

    /** One that was read. */
    static Result of(Path file, BackupFile.Loaded loaded) {
        List<Field> fields = about(file, loaded.header());
        Replica.Figures figures = loaded.state().figures();
        fields.add(Field.notPlain("queues", figures.queues()));
        fields.add(Field.notPlain("items", figures.items()));
        fields.add(Field.notPlain("accounts", figures.accounts()));
        fields.add(Field.notPlain("sessions", figures.sessions()));
        fields.add(Field.notPlain("createdAt", RestoreNotes.date(loaded.state())));
        return Result.one(fields);
    }

    private static List<Field> about(Path file, BackupHeader header) {
        return new ArrayList<>(List.of(
                Field.onlyData("file", file),
                Field.onlyData("backupId", header.backupId()),
                Field.onlyData("clusterId", header.clusterId()),
                Field.notPlain("cluster", header.cluster()),
                Field.everywhere("index", header.index()),
                Field.notPlain("bytes", header.bytes()),
                Field.notPlain("content", new Cell.Hash(HexFormat.of().formatHex(header.content())))));
    }
}
