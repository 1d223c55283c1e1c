package org.ftqueue.spring;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.Once;
import org.ftqueue.testing.InMemoryFtq;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.expression.Expression;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Wraps the worker methods that have {@link FtqWorker#once}, and runs {@link FtqTemplate#once}. Thread-safe. */
final class SpringOnce implements WorkerMethod.Guard, SmartInitializingSingleton {
    /** The name of a row with the idempotency key. It is not the method's or the queue's, since a job outlasts both. */
    private static final String WHOLE_JOB = "job";

    private static final Set<Integer> JOINING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_MANDATORY);

    private final BeanFactory beans;
    private final FtqProperties properties;
    private @Nullable DataSource prepared;

    SpringOnce(BeanFactory beans, FtqProperties properties) {
        this.beans = beans;
        this.properties = properties;
    }

    /** Makes the database known, since the first job after a crash may owe pushes and call no once. */
    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanProvider(DataSource.class).ifUnique(database -> Once.in(OpenTransactions.target(database)));
    }

    @Override
    public WorkerMethod.Call around(WorkerMethod worker, Class<?> beanClass, WorkerMethod.Call call) {
        try {
            TransactionAttribute declared =
                    new AnnotationTransactionAttributeSource(false).getTransactionAttribute(worker.method(), beanClass);
            return inTransaction(worker, declared == null ? new DefaultTransactionAttribute() : declared, call);
        } catch (SQLException | BeansException | ExpressionException | IllegalArgumentException e) {
            throw new IllegalStateException(worker + " cannot use once: " + e.getMessage(), e);
        }
    }

    @Override
    public String run(WorkItem item, String name, Callable<String> effect) throws Exception {
        DataSource database = database();
        return Once.in(database)
                .withKeep(properties.once().keep())
                .through(new SpringTransactions(
                        beans.getBean(PlatformTransactionManager.class),
                        TransactionDefinition.withDefaults(),
                        database,
                        item))
                .run(item, name, connection -> effect.call());
    }

    private WorkerMethod.Call inTransaction(WorkerMethod worker, TransactionAttribute declared, WorkerMethod.Call call)
            throws SQLException {
        if (declared.isReadOnly() || !JOINING.contains(declared.getPropagationBehavior())) {
            throw new IllegalArgumentException(
                    "it must write in the transaction of once; remove propagation and readOnly from its @Transactional");
        }
        DataSource database = database();
        String qualifier = declared.getQualifier();
        PlatformTransactionManager manager = qualifier == null || qualifier.isEmpty()
                ? beans.getBean(PlatformTransactionManager.class)
                : BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, PlatformTransactionManager.class, qualifier);
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(declared);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
        Optional<Expression> key =
                worker.onceKey().filter(text -> !text.isEmpty()).map(new SpelExpressionParser()::parseExpression);
        String name = key.isPresent() ? worker.queue().toString() : WHOLE_JOB;
        Once kept = Once.in(database).withKeep(properties.once().keep());
        Once settings = worker.pushOnce() ? kept.withPushOnce() : kept;
        return (item, body) -> key.map(expression -> settings.withKey(evaluate(expression, item, body.get())))
                .orElse(settings)
                .through(new SpringTransactions(manager, definition, database, item))
                .run(item, name, connection -> {
                    call.run(item, body);
                    return null;
                });
    }

    private synchronized DataSource database() throws SQLException {
        if (prepared != null) {
            return prepared;
        }
        DataSource database = OpenTransactions.target(beans.getBean(DataSource.class));
        if (properties.outbox().createTables()) {
            Once.createTable(database);
        }
        if (properties.inMemory()) {
            beans.getBean(InMemoryFtq.class).beforePurge(() -> SpringOutbox.deleteRows(database, "ftq_once"));
        }
        prepared = database;
        return database;
    }

    /** The text of any other type may differ between runs, or be the same for all jobs. */
    private static String evaluate(Expression key, WorkItem item, Object body) {
        StandardEvaluationContext context = new StandardEvaluationContext(body);
        context.setVariable("item", item);
        Object value = key.getValue(context);
        if (value instanceof CharSequence || value instanceof Number || value instanceof UUID) {
            return value.toString();
        }
        throw new IllegalArgumentException(
                "onceKey '" + key.getExpressionString() + "' must give a text, a number or a UUID, not "
                        + (value == null ? "null" : value.getClass().getSimpleName()));
    }
}
