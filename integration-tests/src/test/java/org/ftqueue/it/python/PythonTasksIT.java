package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.terminal.ShellSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ratis-node/python/tests/applications}. Each test names the system property that has its interpreter. */
class PythonTasksIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private ShellSession shell;

    @BeforeEach
    void takeTheCluster() {
        SharedCluster.ONE_NODE.destroyQueues();
        shell = new ShellSession(directory, SharedCluster.ONE_NODE.take().addresses());
        shell.set("PYTHONPATH", Python.project().resolve("src") + ":" + Python.project());
        shell.set("PYTHONDONTWRITEBYTECODE", "1");
    }

    @AfterEach
    void endPrograms() {
        shell.close();
    }

    @Test
    void theWorkerHasHooksLimitsAndPeriodicTasks() throws Exception {
        // Dozens of workers start, so they share bytecode outside the source tree.
        shell.set("PYTHONDONTWRITEBYTECODE", "");
        shell.set("PYTHONPYCACHEPREFIX", directory.resolve("bytecode").toString());
        assertPasses("ftq.python", "test_worker");
        assertPasses("ftq.python", "test_periodic");
    }

    @Test
    @Tag("hunt")
    void eachJobOfAFastApiSiteMakesOneRequestAndRowAndEachDeadJobOneEvent() throws Exception {
        Postgres postgres = SharedDatabases.postgres();
        shell.set("POSTGRES_URL", postgres.url());
        assertPasses("ftq.fastapi", "test_libraries");
    }

    @Test
    @Tag("hunt")
    void theBackendKeepsDjangosContractOnTheNewestPython() throws Exception {
        assertPasses("ftq.python.newest", "test_django");
    }

    private void assertPasses(String interpreter, String module) throws Exception {
        assertThat(shell.run(System.getProperty(interpreter, "python3") + " -m unittest tests.applications." + module))
                .endsWith("\nOK\n")
                .doesNotContain("Ran 0 tests");
    }
}
