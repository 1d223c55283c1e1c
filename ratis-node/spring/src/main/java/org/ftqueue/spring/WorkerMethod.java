package org.ftqueue.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.text.Durations;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.util.ReflectionUtils;

/**
 * A checked {@link FtqWorker} method.
 *
 * @param bean the name of its bean
 * @param onceKey present with {@link FtqWorker#once}; an empty text stands for the idempotency key
 */
record WorkerMethod(
        String bean, Method method, List<Type> parameters, Label queue, WorkOptions options, Optional<String> onceKey) {
    /** A call of the method. {@code body} reads its argument; it gives the item if the method has no other. */
    @FunctionalInterface
    interface Call {
        void run(WorkItem item, Supplier<Object> body) throws Exception;
    }

    /** Implements {@link FtqWorker#once}. It is a bean only with spring-jdbc. */
    interface Guard {
        /** Returns a call that commits once. Throws {@link IllegalStateException} if the method cannot have one. */
        Call around(WorkerMethod worker, Object bean, Call call);

        /** Runs a part of a job in a new transaction that commits once, and returns its JSON text. */
        String run(WorkItem item, String name, Isolation level, Callable<String> effect) throws Exception;
    }

    /** Finds those of all beans, without creating any. Throws {@link IllegalStateException} for one that cannot work. */
    static List<WorkerMethod> findAll(ConfigurableListableBeanFactory beans) {
        List<WorkerMethod> found = new ArrayList<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type =
                    ScopedProxyUtils.isScopedTarget(name) ? null : AutoProxyUtils.determineTargetClass(beans, name);
            if (type != null) {
                annotated(type).forEach((method, worker) -> {
                    try {
                        found.add(of(
                                name, type, method, worker, text -> String.valueOf(beans.resolveEmbeddedValue(text))));
                    } catch (IllegalArgumentException e) {
                        throw new IllegalStateException(
                                "@FtqWorker " + name + "." + method.getName() + ": " + e.getMessage(), e);
                    }
                });
            }
        }
        return found;
    }

    static Map<Method, FtqWorker> annotated(Class<?> type) {
        MethodIntrospector.MetadataLookup<FtqWorker> lookup =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, FtqWorker.class);
        return isOfSpring(type.getName()) && !AnnotatedElementUtils.hasAnnotation(type, Component.class)
                ? Map.of()
                : MethodIntrospector.selectMethods(type, lookup);
    }

    /** Returns whether a class, or a package with its final dot, is part of Spring. Its sample applications are not. */
    static boolean isOfSpring(String name) {
        return name.startsWith("org.springframework.") && !name.startsWith("org.springframework.samples.");
    }

    /** Returns an error for each queue whose workers read different types, and so would take each other's jobs. */
    static Map<Label, String> conflicts(List<WorkerMethod> workers) {
        Map<Label, WorkerMethod> first = new HashMap<>();
        Map<Label, String> errors = new TreeMap<>();
        for (WorkerMethod worker : workers) {
            if (worker.body().isEmpty()) {
                continue;
            }
            WorkerMethod other = first.computeIfAbsent(worker.queue(), queue -> worker);
            if (!other.body().equals(worker.body())) {
                errors.putIfAbsent(
                        worker.queue(),
                        other.signature() + " and " + worker.signature()
                                + " take each other's jobs; give each type its own queue, or use one method with named subtypes");
            }
        }
        return errors;
    }

    private Optional<String> body() {
        return parameters.stream()
                .filter(each -> !each.equals(WorkItem.class))
                .map(Type::getTypeName)
                .findFirst();
    }

    private String signature() {
        return bean + "." + method.getName() + "(" + body().orElse("") + ")";
    }

    private static WorkerMethod of(
            String bean, Class<?> type, Method method, FtqWorker worker, UnaryOperator<String> resolve) {
        if (method.getReturnType() != void.class
                || AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(type, Async.class)) {
            throw new IllegalArgumentException(
                    "a return acknowledges the job, so the method must be void and not @Async; FtqTemplate.setResult sets a result");
        }
        List<Type> parameters = Stream.of(method.getGenericParameterTypes())
                .map(each -> GenericTypeResolver.resolveType(each, type))
                .toList();
        if (parameters.stream().filter(each -> !each.equals(WorkItem.class)).count() > 1) {
            throw new IllegalArgumentException("the method may have one parameter for the body, and a WorkItem");
        }
        Function<String, Duration> duration = resolve.andThen(Durations::parse);
        String queue = resolve.apply(worker.value());
        if (queue.contains("${")) {
            throw new IllegalArgumentException("the property in " + queue + " is not set");
        }
        if (!worker.once() && !worker.onceKey().isEmpty()) {
            throw new IllegalArgumentException("onceKey needs once = true");
        }
        WorkOptions options = WorkOptions.of(queue)
                .withParallel(worker.parallel())
                .withLease(duration.apply(worker.lease()))
                .withLimit(duration.apply(worker.timeout()))
                .withDelays(duration.apply(worker.backoff()), duration.apply(worker.maxBackoff()));
        return new WorkerMethod(
                bean,
                method,
                parameters,
                Label.of(queue),
                worker.sameGroup() ? options.withSameGroup() : options,
                worker.once() ? Optional.of(resolve.apply(worker.onceKey())) : Optional.empty());
    }

    /** Returns a handler that calls the method through the bean's proxy, so that {@code @Transactional} applies. */
    WorkHandler handler(BeanFactory beans, Bodies bodies) {
        Object target = beans.getBean(bean);
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        Call plain = (item, body) -> {
            try {
                invocable.invoke(
                        target,
                        parameters.stream()
                                .map(type -> type.equals(WorkItem.class) ? item : body.get())
                                .toArray());
            } catch (InvocationTargetException e) {
                ReflectionUtils.rethrowException(e.getTargetException());
            }
        };
        Call call = onceKey.isEmpty()
                ? plain
                : beans.getBeanProvider(Guard.class)
                        .getIfAvailable(() -> {
                            throw new IllegalStateException(this + ": once needs spring-jdbc and a DataSource");
                        })
                        .around(this, target, plain);
        Optional<Type> type =
                parameters.stream().filter(each -> !each.equals(WorkItem.class)).findFirst();
        return item -> call.run(item, () -> type.isEmpty() ? item : bodies.read(item.bytes(), type.get()));
    }

    @Override
    public String toString() {
        return "worker " + bean + "." + method.getName() + " of queue '" + queue + "'";
    }
}
