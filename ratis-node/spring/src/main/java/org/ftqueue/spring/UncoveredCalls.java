package org.ftqueue.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.FtqClient;
import org.ftqueue.spring.MethodCalls.Call;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Warns at the start of code that means something else inside once, and that no hook of Spring shows while it runs: a connection that a
 * method opens, an isolation level or a tenant that it sets, and a lock around a service's transaction. It reads a worker's bean and the application's
 * beans that are injected into that, directly or not. It cannot tell whether the code runs inside once. Confined to one thread.
 */
final class UncoveredCalls {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);
    private static final Call ONCE = new Call(FtqTemplate.class.getName(), "once");
    private static final String TENANT_RESOLVER = "org.hibernate.context.spi.CurrentTenantIdentifierResolver";
    private static final String LOCK_REMEDY =
            ", so other jobs can read the old data; take the lock in an aspect around the worker's method, around"
                    + " FtqTemplate.once, or in the database";

    private final ConfigurableListableBeanFactory beans;
    private final TransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);
    private final Map<Class<?>, List<MethodCalls>> byClass = new HashMap<>();
    private final Set<String> logged = new HashSet<>();

    UncoveredCalls(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Logs each such method or aspect once. Blocks. */
    void warn() {
        for (WorkerMethod worker : WorkerMethod.findAll(beans)) {
            Map<String, Class<?>> reached = beansOf(worker);
            List<MethodCalls> methods = reached.values().stream()
                    .flatMap(type -> Stream.<Class<?>>iterate(type, each -> isOwn(each, worker), Class::getSuperclass))
                    .flatMap(type -> byClass.computeIfAbsent(type, MethodCalls::of).stream())
                    .toList();
            if (worker.onceKey().isPresent() || methods.stream().anyMatch(each -> each.calls.contains(ONCE))) {
                warn(worker, reached, methods);
            }
        }
    }

    private void warn(WorkerMethod worker, Map<String, Class<?>> reached, List<MethodCalls> methods) {
        TransactionAttribute declared = annotations.getTransactionAttribute(worker.method(), typeOf(worker.bean()));
        if (worker.onceKey().isPresent() && hasTenants(worker)) {
            warnOfLateTenant(worker, declared != null);
        }
        for (MethodCalls method : methods) {
            if (method.calls.stream().anyMatch(UncoveredCalls::connects)) {
                warn(
                        method + " opens a connection of its own",
                        "; if it writes there inside the once of " + worker
                                + ", a retry repeats that write. Use JdbcTemplate or DataSourceUtils.getConnection");
            }
            if ((declared == null || declared.getIsolationLevel() != TransactionDefinition.ISOLATION_SERIALIZABLE)
                    && method.calls.stream().anyMatch(UncoveredCalls::isolates)) {
                warn(
                        method + " sets an isolation level",
                        ", which Spring ignores inside the once of " + worker
                                + "; if it runs there, declare that level with @Transactional(isolation = ...) on the"
                                + " worker's method, or pass it to FtqTemplate.once");
            }
            // With a declared transaction, the services have joined it before there was a once.
            if (declared == null && locksAroundTransaction(method, worker, reached)) {
                warn(
                        method + " holds a lock around a transaction",
                        "; inside the once of " + worker + ", that lock ends before the commit" + LOCK_REMEDY);
            }
        }
        reached.forEach((bean, type) -> {
            if (declared == null && !bean.equals(worker.bean()) && beans.getSingleton(bean) instanceof Advised proxy) {
                aspectsAroundTransactions(proxy, type)
                        .forEach(aspect -> warn(
                                "the aspect " + aspect + " runs around transactions",
                                " of the bean " + bean + ", which join the once of " + worker
                                        + ". It cannot choose their tenant there,"
                                        + " and a lock of it ends before the commit" + LOCK_REMEDY));
            }
        });
    }

    private void warn(String subject, String problem) {
        if (logged.add(subject)) {
            LOG.warn(subject + problem);
        }
    }

    /** An aspect around the transaction is taken to choose the tenant. */
    private void warnOfLateTenant(WorkerMethod worker, boolean declared) {
        Class<?> type = typeOf(worker.bean());
        List<Advisor> chain = beans.getSingleton(worker.bean()) instanceof Advised proxy
                ? Stream.of(proxy.getAdvisors())
                        .filter(each -> applies(each, worker.method(), type))
                        .toList()
                : List.of();
        boolean around = chain.stream()
                .takeWhile(each -> !(each.getAdvice() instanceof TransactionInterceptor))
                .map(OnceAdvice::nameOf)
                .anyMatch(UncoveredCalls::isOwnAspect);
        if (!around && (!declared || chain.stream().map(OnceAdvice::nameOf).anyMatch(UncoveredCalls::isOwnAspect))) {
            warn(
                    worker + " gets the connection of its once before the method runs",
                    ", so a tenant that the method, a service or an inner aspect chooses comes too late, and its writes"
                            + " go to another; choose the tenant in an aspect with @Order(0) on the method, or before"
                            + " FtqTemplate.once");
        }
    }

    private static boolean isOwnAspect(String name) {
        return !WorkerMethod.isOfSpring(name)
                && !name.startsWith(OnceAdvice.class.getName())
                && !name.startsWith(RetriesInOnce.class.getName());
    }

    private boolean hasTenants(WorkerMethod worker) {
        DataSource database = beans.getBeanProvider(DataSource.class).getIfUnique();
        return (database != null
                        && (Routing.of(database).isPresent()
                                || isInPackageOf(AopUtils.getTargetClass(database), worker)))
                || (ClassUtils.isPresent(TENANT_RESOLVER, beans.getBeanClassLoader())
                        && beans.getBeanNamesForType(
                                                ClassUtils.resolveClassName(
                                                        TENANT_RESOLVER, beans.getBeanClassLoader()),
                                                true,
                                                false)
                                        .length
                                > 0);
    }

    private static boolean connects(Call call) {
        return call.method().equals("getConnection")
                && (call.owner().endsWith("DataSource") || call.owner().equals("java.sql.DriverManager"));
    }

    private static boolean isolates(Call call) {
        return call.method().startsWith("setIsolationLevel") && WorkerMethod.isOfSpring(call.owner());
    }

    /** {@link OnceAdvice} extends the lock of a synchronized worker method. */
    private boolean locksAroundTransaction(MethodCalls method, WorkerMethod worker, Map<String, Class<?>> reached) {
        boolean extended = method.type.equals(worker.method().getDeclaringClass())
                && method.name.equals(worker.method().getName())
                && Modifier.isSynchronized(worker.method().getModifiers());
        return method.locks
                && !extended
                && !method.calls.contains(ONCE)
                && transactional(method.type).noneMatch(each -> each.getName().equals(method.name))
                && method.calls.stream().anyMatch(call -> beginsTransaction(call, reached));
    }

    private boolean beginsTransaction(Call call, Map<String, Class<?>> reached) {
        return call.owner().startsWith("org.springframework.transaction.")
                || reached.values().stream()
                        .filter(type -> Stream.concat(
                                        Stream.of(type), Stream.of(ClassUtils.getAllInterfacesForClass(type)))
                                .anyMatch(each -> each.getName().equals(call.owner())))
                        .anyMatch(type -> type.isInterface()
                                || transactional(type)
                                        .anyMatch(each -> each.getName().equals(call.method())));
    }

    private List<String> aspectsAroundTransactions(Advised proxy, Class<?> type) {
        return Stream.of(proxy.getAdvisors())
                .takeWhile(each -> !(each.getAdvice() instanceof TransactionInterceptor))
                .filter(each -> transactional(type).anyMatch(method -> applies(each, method, type)))
                .map(OnceAdvice::nameOf)
                .filter(UncoveredCalls::isOwnAspect)
                .toList();
    }

    private static boolean applies(Advisor advisor, Method method, Class<?> type) {
        return advisor instanceof PointcutAdvisor each
                && each.getPointcut().getClassFilter().matches(type)
                && each.getPointcut().getMethodMatcher().matches(method, type);
    }

    /** Returns the methods whose transaction would join that of once. */
    private Stream<Method> transactional(Class<?> type) {
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .filter(method -> {
                    TransactionAttribute asked = annotations.getTransactionAttribute(method, type);
                    return asked != null && OnceIsolation.joins(asked);
                });
    }

    private Map<String, Class<?>> beansOf(WorkerMethod worker) {
        Map<String, Class<?>> found = new LinkedHashMap<>();
        for (Deque<String> left = new ArrayDeque<>(List.of(worker.bean())); !left.isEmpty(); ) {
            String name = left.pop();
            Class<?> type = typeOf(name);
            if (isOwn(type, worker) && found.putIfAbsent(name, type) == null) {
                left.addAll(List.of(beans.getDependenciesForBean(name)));
            }
        }
        return found;
    }

    /** Returns the interface of a bean that has no class of its own, such as a repository. */
    private Class<?> typeOf(String bean) {
        try {
            Class<?> type = Objects.requireNonNullElse(AutoProxyUtils.determineTargetClass(beans, bean), Object.class);
            return Proxy.isProxyClass(type) ? type.getInterfaces()[0] : ClassUtils.getUserClass(type);
        } catch (BeansException notABean) {
            return Object.class;
        }
    }

    /** The application's classes share the first two parts of the worker's package. */
    private static boolean isInPackageOf(Class<?> type, WorkerMethod worker) {
        String own = worker.method().getDeclaringClass().getPackageName().replaceAll("^([^.]*\\.[^.]*).*", "$1");
        return (type.getPackageName() + ".").startsWith(own + ".");
    }

    /** A DataSource opens connections for others. */
    private static boolean isOwn(@Nullable Class<?> type, WorkerMethod worker) {
        return type != null
                && isInPackageOf(type, worker)
                && !DataSource.class.isAssignableFrom(type)
                && !(type.getName().startsWith("org.ftqueue.") && isOfLibrary(type));
    }

    private static boolean isOfLibrary(Class<?> type) {
        return Stream.of(FtqTemplate.class, FtqClient.class)
                .anyMatch(each -> Objects.equals(
                        each.getProtectionDomain().getCodeSource(),
                        type.getProtectionDomain().getCodeSource()));
    }
}
