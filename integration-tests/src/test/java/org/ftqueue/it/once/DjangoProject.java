package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.it.once.BookingShop.Database;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Python;

/** A copy of {@code conf/django} that a test may change. */
public record DjangoProject(Path root) {
    public static DjangoProject copyOfShop(Path directory) throws IOException {
        Path root = directory.resolve("shop");
        FileTree.copy(Distribution.ofSystemProperty().home().resolve("conf/django"), root);
        return new DjangoProject(root);
    }

    public void migrate(Database database) throws IOException, InterruptedException {
        Process migrate = manage(database, "migrate").redirectErrorStream(true).start();
        String printed = new String(migrate.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(migrate.waitFor()).as(printed).isZero();
    }

    public ProcessBuilder manage(Database database, String... words) {
        ProcessBuilder command = new ProcessBuilder(System.getProperty("ftq.django", "python3"), "-B", "manage.py");
        command.command().addAll(List.of(words));
        String server = "@127.0.0.1:" + database.port();
        command.environment()
                .put(
                        "FTQ_DATABASE_URL",
                        database.postgres()
                                ? "postgresql://postgres" + server + "/postgres"
                                : "mysql://root" + server + "/shop");
        command.environment().put("PYTHONPATH", Python.project().resolve("src").toString());
        return command.directory(root.toFile());
    }
}
