package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;

/** An application that has only the starter: no JDBC, no Actuator, and one Jackson. */
class OneDependencyTest {
    private static final Pattern OPTIONAL = Pattern.compile(
            "spring-jdbc|spring-orm|spring-boot-actuator|spring-boot-health|micrometer-core|tools/jackson");

    @Test
    void itStartsAndRunsAJob() throws Exception {
        List<URL> kept = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!OPTIONAL.matcher(entry).find()) {
                kept.add(Path.of(entry).toUri().toURL());
            }
        }
        // Not closed: the client's threads may still load classes.
        ClassLoader loader = new URLClassLoader(kept.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        assertThat(ClassUtils.isPresent(JdbcTemplate.class.getName(), loader)).isFalse();
        ClassLoader before = ClassUtils.overrideThreadContextClassLoader(loader);
        try {
            IntSupplier application = (IntSupplier) loader.loadClass(Application.class.getName())
                    .getConstructor()
                    .newInstance();
            assertThat(application.getAsInt()).isOne();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    public static class Application implements IntSupplier {
        @FtqWorker("jobs")
        void work() {}

        @Override
        public int getAsInt() {
            AtomicInteger jobs = new AtomicInteger();
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(FtqAutoConfiguration.class))
                    .withPropertyValues("ftqueue.in-memory=true")
                    .withBean(Application.class)
                    .run(context -> {
                        context.getBean(FtqTemplate.class).push("jobs", 1);
                        jobs.set(context.getBean(InMemoryFtq.class).runDueJobs());
                    });
            return jobs.get();
        }
    }
}
