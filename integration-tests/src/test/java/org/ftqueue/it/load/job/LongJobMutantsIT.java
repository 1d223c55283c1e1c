package org.ftqueue.it.load.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Level;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.job.JobChecks;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.mutant.MutantClasses;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts of the fault runs catch the mutants of long jobs, in a second copy of all classes in this process. */
class LongJobMutantsIT {
    @ParameterizedTest
    @CsvSource({
        "KEEPS_STALE_CHECKPOINTS,   Each checkpoint, the checkpoint of a lost lease was accepted",
        "PUSHES_WITHOUT_CHECKPOINT, Each checkpoint, has saved a:",
        "FINISHES_CANCELLED_JOBS,   No job was both, was acknowledged"
    })
    void isCaught(Mutant mutant, String claim, String reason, @TempDir Path directory) throws Exception {
        MutantClasses.of(
                mutant, Distribution.ofSystemProperty(), Path.of(System.getProperty("ftq.repository")), directory);

        assertThat(JobChecks.findings(historyWith(MutantClasses.in(directory)), Level.NEWEST))
                .filteredOn(finding -> finding.claim().startsWith(claim))
                .singleElement()
                .extracting(JobChecks.Finding::verdict)
                .isInstanceOf(Verdict.Violated.class)
                .asString()
                .contains(reason);
    }

    private static WorkHistory historyWith(Path classes) throws Exception {
        List<URL> path = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Method scripts = loader.loadClass(LongJobMutantsIT.class.getName()).getDeclaredMethod("runScripts");
            scripts.setAccessible(true);
            return WorkHistoryText.read((String) scripts.invoke(null));
        }
    }

    /** Returns the history as text, which both copies of the classes can read. */
    static String runScripts() throws Exception {
        return WorkHistoryText.write(JobLoadTest.history(Level.NEWEST, 0));
    }
}
