package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The classic operations, on ints only, under their own names. See {@code org.ftqueue.api.FTQueue}. */
public final class ClassicCommands {

    private ClassicCommands() {}

    private static Cell head(Operations.Done done) {
        return Cell.of(Item.asInt(done.items().get(0)).orElseThrow());
    }

    @Command(
            name = "qCreate",
            description = "Create a queue with this int label, unless it exists, and print its id.",
            footer = {"", "Examples:", "  ftq qCreate 7", "  ftq qCreate -42"})
    public static final class Create extends ShellCommand implements DashedWords {
        @Parameters(paramLabel = "LABEL", description = "Label of the queue: any 32-bit integer.")
        private int label;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            var done = operations.change(new QueueCommand.Create(Label.of(label)));
            return operations.print(done, Field.everywhere("id", done.number()));
        }
    }

    @Command(
            name = "qDestroy",
            description = "Delete a queue, and print the number of items deleted with it.",
            footer = {"", "Examples:", "  ftq qDestroy \"$(ftq qId 7)\""})
    public static final class Destroy extends ShellCommand implements DashedWords, Trait.Removes {
        @Parameters(paramLabel = "ID", description = "Id of the queue.")
        private int id;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            var done = operations.change(new QueueCommand.Destroy(QueueRef.of(id), false));
            return operations.print(done, Field.everywhere("destroyedItems", done.number()));
        }
    }

    @Command(
            name = "qId",
            description = "Print the id of the queue with this int label, or -1 if there is none.",
            footer = {"", "Examples:", "  ftq qId 7"})
    public static final class Id extends ReadingCommand implements DashedWords {
        @Parameters(paramLabel = "LABEL", description = "Label of the queue: any 32-bit integer.")
        private int label;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            var done = operations.read(new Query.Id(Label.of(label)), false);
            return operations.print(done, Field.everywhere("id", done.number()));
        }
    }

    @Command(
            name = "qPush",
            description = "Add an int at the tail of a queue.",
            footer = {"", "Examples:", "  ftq qPush \"$(ftq qId 7)\" 42", "  ftq qPush \"$(ftq qId 7)\" -42"})
    public static final class Push extends ShellCommand implements DashedWords {
        @Parameters(index = "0", paramLabel = "ID", description = "Id of the queue.")
        private int id;

        @Parameters(index = "1", paramLabel = "ITEM", description = "The item: any 32-bit integer.")
        private int item;

        @Override
        protected ExitCode run(Invocation shell) {
            var push = new QueueCommand.Push(QueueRef.of(id), List.of(Item.of(item)));
            Operations operations = new Operations(shell);
            var done = operations.change(push);
            return operations.print(done, Field.onlyData("size", done.number()));
        }
    }

    @Command(
            name = "qPop",
            description = "Remove the head of a queue and print it.",
            footer = {"", "Examples:", "  ftq qPop \"$(ftq qId 7)\""})
    public static final class Pop extends ShellCommand implements DashedWords, Trait.Removes {
        @Parameters(paramLabel = "ID", description = "Id of the queue.")
        private int id;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            QueueRef queue = QueueRef.of(id);
            var done = ItemCounts.explaining(
                    List.of(queue), operations, () -> operations.change(new QueueCommand.Pop(queue, 1, true)));
            return operations.print(done, Field.everywhere("item", head(done)));
        }
    }

    @Command(
            name = "qTop",
            description = "Print the head of a queue without removing it.",
            footer = {"", "Examples:", "  ftq qTop \"$(ftq qId 7)\""})
    public static final class Top extends ReadingCommand implements DashedWords {
        @Parameters(paramLabel = "ID", description = "Id of the queue.")
        private int id;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            QueueRef queue = QueueRef.of(id);
            var done = ItemCounts.explaining(
                    List.of(queue), operations, () -> operations.read(new Query.Top(queue, true), false));
            return operations.print(done, Field.everywhere("item", head(done)));
        }
    }

    @Command(
            name = "qSize",
            description = "Print the number of items in a queue.",
            footer = {"", "Examples:", "  ftq qSize \"$(ftq qId 7)\""})
    public static final class Size extends ReadingCommand implements DashedWords {
        @Parameters(paramLabel = "ID", description = "Id of the queue.")
        private int id;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            var done = operations.read(new Query.Size(QueueRef.of(id)), false);
            return operations.print(done, Field.everywhere("size", done.number()));
        }
    }
}
