package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A test that says nothing about FTQueue. */
@SpringBootTest(classes = TestContextsTest.Application.class)
class TestContextsTest {
    static {
        // Spring Boot would switch off java.util.logging, which other tests read.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
    }

    @Autowired
    private InMemoryFtq ftq;

    @Autowired
    private FtqTemplate jobs;

    @Autowired
    private Mailer mailer;

    @Autowired
    private PlatformTransactionManager transactions;

    static class Mailer {
        final List<String> sent = new CopyOnWriteArrayList<>();

        @Autowired
        FtqTemplate jobs;

        @FtqWorker("mail")
        void send(String text, WorkItem item) {
            sent.add(text);
            if (text.equals("follow-up")) {
                jobs.push("mail", "of a job");
            } else if (text.equals("own key")) {
                PushOptions own = PushOptions.NONE.uniqueUntilDone(Label.of("k"));
                assertThatThrownBy(() -> jobs.push("mail", "lost", own)).hasMessageContaining("use pushResult");
                jobs.pushResult(item, "mail", "next", own);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Beans {
        @Bean
        DataSource database() {
            return new DriverManagerDataSource("jdbc:h2:mem:test-contexts;DB_CLOSE_DELAY=-1");
        }

        @Bean
        PlatformTransactionManager transactions(DataSource database) {
            return new DataSourceTransactionManager(database);
        }

        @Bean
        Mailer mailer() {
            return new Mailer();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(FtqAutoConfiguration.class)
    static class Application extends Beans {}

    @BeforeEach
    void empty() {
        ftq.purge();
        mailer.sent.clear();
    }

    @Test
    void aJobThatPushesItsOwnKeyUntilDoneIsTold() {
        jobs.push("mail", "own key", PushOptions.NONE.uniqueUntilDone(Label.of("k")));

        ftq.runDueJobs();

        assertThat(mailer.sent).containsExactly("own key", "next");
    }

    @Test
    @Transactional
    void aTestSeesTheJobsOfItsTransactionUntilItRollsBack() {
        jobs.push("mail", "member", jobs.openBatch("b", "mail", "follow-up"));
        jobs.closeBatch("b");
        TransactionTemplate nested = new TransactionTemplate(transactions);
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        nested.executeWithoutResult(savepoint -> {
            jobs.push("mail", "rolled back");
            savepoint.setRollbackOnly();
        });
        assertThat(ftq.texts("mail")).containsExactly("member");
        ftq.runDueJobs();
        assertThat(mailer.sent).containsExactly("member", "follow-up", "of a job");
        jobs.push("mail", "left");
        assertThat(ftq.texts("mail")).containsExactly("left");

        TestTransaction.end();

        assertThat(ftq.texts("mail")).isEmpty();
    }

    @Test
    @Transactional
    void aJobThatATestHasSeenArrivesOnceIfItCommits() {
        jobs.push("mail", "seen");
        assertThat(ftq.texts("mail")).containsExactly("seen");
        jobs.push("mail", "unseen");

        TestTransaction.flagForCommit();
        TestTransaction.end();

        assertThat(ftq.texts("mail")).containsExactly("seen", "unseen");
    }

    @Test
    @Transactional
    void aServiceThatFailsLeavesNoJob() {
        new TransactionTemplate(transactions).executeWithoutResult(joined -> {
            jobs.push("mail", "of a failed order");
            joined.setRollbackOnly();
        });

        assertThat(ftq.texts("mail")).isEmpty();
    }

    private static ApplicationContextRunner underTest() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(FtqAutoConfiguration.class))
                .withUserConfiguration(Beans.class)
                .withInitializer(context -> new TestContexts()
                        .createContextCustomizer(TestContextsTest.class, List.of())
                        .customizeContext(context, null));
    }

    @Test
    void withoutTheKitTheContextLoadsAndEachCallNamesIt() {
        underTest().withClassLoader(new FilteredClassLoader(InMemoryFtq.class)).run(context -> {
            assertThatThrownBy(() -> context.getBean(FtqTemplate.class).push("mail", "a"))
                    .hasMessageContaining("org.ftqueue:ftqueue-test");
            assertThatThrownBy(() ->
                            context.getBean(FtqClient.class).push("mail", "a").join())
                    .hasMessageContaining("org.ftqueue:ftqueue-test");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftqueue.connect=127.0.0.1:1", "ftqueue.connect[0]=127.0.0.1:1"})
    void aNamedClusterIsUsed(String property) {
        underTest()
                .withPropertyValues(property, "ftqueue.timeout=10ms", "ftqueue.workers.shutdown-grace=0ms")
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(FtqTemplate.class).push("mail", "a"))
                        .hasMessageContaining("127.0.0.1:1"));
    }

    @Test
    void anExportedVariableNamesNoClusterForATest() {
        underTest()
                .withPropertyValues("FTQ_CONNECT=127.0.0.1:1", "FTQ_CONTEXT=prod")
                .run(context -> assertThat(context).hasSingleBean(InMemoryFtq.class));
    }
}
