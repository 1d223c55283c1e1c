package org.ftqueue.spring;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.outbox.Once;
import org.ftqueue.testing.InMemoryFtq;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.expression.Expression;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Wraps the worker methods that have {@link FtqWorker#once}, and runs {@link FtqTemplate#once}. Thread-safe. */
final class SpringOnce implements WorkerMethod.Guard, SmartInitializingSingleton, DisposableBean {
    /** The name of a row with the idempotency key. It is not the method's or the queue's, since a job outlasts both. */
    private static final String WHOLE_JOB = "job";

    private static final Set<Integer> JOINING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_MANDATORY);

    private final ConfigurableListableBeanFactory beans;
    private final FtqProperties properties;
    private final Map<Part, OnceIsolation> isolations = new ConcurrentHashMap<>();
    private final List<DataSource> named = new CopyOnWriteArrayList<>();
    private @Nullable DataSource prepared;

    /** The calls of {@link FtqTemplate#once} that share what they learn of their services. */
    private record Part(QueueRef queue, Isolation level) {}

    SpringOnce(ConfigurableListableBeanFactory beans, FtqProperties properties) {
        this.beans = beans;
        this.properties = properties;
    }

    /** Once writes its pushes to the outbox even if that is switched off for other transactions. Then the workers relay. */
    @Override
    public void afterSingletonsInstantiated() {
        if (!properties.outbox().enabled()) {
            String[] schemas = properties.once().schemas().toArray(String[]::new);
            beans.getBeanProvider(DataSource.class)
                    .ifUnique(bean -> named.addAll(Routing.targetsOf(OpenTransactions.target(bean))));
            named.forEach(target -> Once.addDatabase(target, schemas));
        }
    }

    @Override
    public void destroy() {
        named.forEach(Once::removeDatabase);
    }

    @Override
    public WorkerMethod.Call around(WorkerMethod worker, Object bean, WorkerMethod.Call call) {
        try {
            TransactionAttribute declared = new AnnotationTransactionAttributeSource(false)
                    .getTransactionAttribute(worker.method(), AopUtils.getTargetClass(bean));
            return inTransaction(worker, bean, declared, call);
        } catch (SQLException | BeansException | ExpressionException | IllegalArgumentException e) {
            throw new IllegalStateException(worker + " cannot use once: " + e.getMessage(), e);
        }
    }

    @Override
    public String run(WorkItem item, String name, Isolation level, Callable<String> effect) throws Exception {
        OnceIsolation isolation = isolations.computeIfAbsent(new Part(item.queue(), level), part -> {
            DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
            definition.setIsolationLevel(level.value());
            return new OnceIsolation(
                    definition,
                    level != Isolation.DEFAULT,
                    false,
                    stricter -> "pass " + stricter + " to FtqTemplate.once");
        });
        DataSource database = database();
        return Once.inNamed(database)
                .withKeep(properties.once().keep())
                .through(new SpringTransactions(
                        beans.getBean(PlatformTransactionManager.class), isolation, database, item))
                .run(item, name, connection -> effect.call());
    }

    private WorkerMethod.Call inTransaction(
            WorkerMethod worker, Object bean, @Nullable TransactionAttribute annotation, WorkerMethod.Call call)
            throws SQLException {
        TransactionAttribute declared = annotation == null ? new DefaultTransactionAttribute() : annotation;
        if (declared.isReadOnly() || !JOINING.contains(declared.getPropagationBehavior())) {
            throw new IllegalArgumentException(
                    "it must write in the transaction of once; remove propagation and readOnly from its @Transactional");
        }
        if (declared instanceof RuleBasedTransactionAttribute rules
                && rules.getRollbackRules().stream().anyMatch(NoRollbackRuleAttribute.class::isInstance)) {
            LogFactory.getLog(FtqWorker.class)
                    .warn(worker + " has noRollbackFor, but with once every exception of the method rolls back; call"
                            + " FtqTemplate.once for the writes that must stay, and throw after it");
        }
        DataSource database = database();
        String qualifier = declared.getQualifier();
        PlatformTransactionManager manager = qualifier == null || qualifier.isEmpty()
                ? beans.getBean(PlatformTransactionManager.class)
                : BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, PlatformTransactionManager.class, qualifier);
        OnceIsolation isolation = new OnceIsolation(
                declared,
                annotation != null,
                annotation == null,
                stricter -> "add @Transactional(isolation = " + stricter + ") to " + worker);
        Optional<Expression> key =
                worker.onceKey().filter(text -> !text.isEmpty()).map(new SpelExpressionParser()::parseExpression);
        String name = key.isPresent() ? worker.queue().toString() : WHOLE_JOB;
        Once settings = Once.inNamed(database).withKeep(properties.once().keep());
        int transactionOrder = beans.getBeanProvider(BeanFactoryTransactionAttributeSourceAdvisor.class).stream()
                .mapToInt(Ordered::getOrder)
                .max()
                .orElse(Ordered.LOWEST_PRECEDENCE);
        OnceAdvice advice = OnceAdvice.of(worker, name, bean, transactionOrder, annotation != null);
        return (item, body) -> advice.deliver(
                item,
                key.map(expression -> settings.withKey(evaluate(expression, item, body.get())))
                        .orElse(settings)
                        .through(new SpringTransactions(manager, isolation, database, item)),
                () -> call.run(item, body));
    }

    /** One target may be a replica, unsupported, or down. A job that needs its table reports that itself. */
    private static void createTables(List<DataSource> targets) throws SQLException {
        for (DataSource target : targets) {
            try {
                Once.createTable(target);
            } catch (SQLException | WorkerFaultException e) {
                if (targets.size() == 1) {
                    throw e;
                }
                LogFactory.getLog(FtqWorker.class)
                        .warn("cannot create ftq_once in a target of the routing DataSource: " + e.getMessage());
            }
        }
    }

    private synchronized DataSource database() throws SQLException {
        if (prepared != null) {
            return prepared;
        }
        DataSource database = OpenTransactions.target(beans.getBean(DataSource.class));
        if (properties.outbox().createTables()) {
            createTables(Routing.targetsOf(database));
        }
        if (properties.inMemory()) {
            beans.getBean(InMemoryFtq.class)
                    .beforePurge(() -> Routing.targetsOf(database).forEach(SpringOutbox::deleteOnceRows));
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
