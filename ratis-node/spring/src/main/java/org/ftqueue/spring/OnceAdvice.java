package org.ftqueue.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.Once;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ReflectionUtils;

/**
 * Begins the once of a worker method where Spring would begin its transaction: inside the aspects that lock, retry or choose a tenant.
 * Without such aspects, once surrounds the whole call, which is the same. Other callers of the method get no once. Thread-safe.
 */
final class OnceAdvice implements MethodInterceptor {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);
    private static final String DELIVERY = Delivery.class.getName();

    @SuppressWarnings("ThreadLocalUsage") // Each method has its own, since one worker method may call another.
    private final ThreadLocal<Delivery> waiting = new ThreadLocal<>();

    private final WorkerMethod worker;
    private final String name;

    /** That of a synchronized method without a transaction of its own, whose services commit under that lock; otherwise null. */
    private final @Nullable Object monitor;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile boolean inProxy;

    /** One call by the worker. Confined to its thread, except for the volatile field. */
    private static final class Delivery {
        final WorkItem item;
        final Once once;
        final Thread thread = Thread.currentThread();
        volatile boolean onOtherThread;
        boolean arrived;
        /** Once has begun before all aspects. */
        boolean surrounded;

        boolean inOuterTransaction;

        @Nullable
        Throwable ofMethod;
        /** The failure of the last attempt, if the method has not thrown it. An aspect must not hide it. */
        @Nullable
        Exception ofOnce;

        Delivery(WorkItem item, Once once) {
            this.item = item;
            this.once = once;
        }
    }

    private OnceAdvice(WorkerMethod worker, String name, @Nullable Object monitor) {
        this.monitor = monitor;
        this.worker = worker;
        this.name = name;
    }

    /** Adds the advice to the bean's proxy if it is needed there. */
    static OnceAdvice of(WorkerMethod worker, String name, Object bean, int transactionOrder, boolean declared) {
        OnceAdvice advice = new OnceAdvice(worker, name, declared ? null : monitorOf(worker.method(), bean));
        int unproxied = Modifier.PRIVATE | Modifier.STATIC | (AopUtils.isCglibProxy(bean) ? Modifier.FINAL : 0);
        if (bean instanceof Advised proxy && (worker.method().getModifiers() & unproxied) == 0) {
            advice.join(proxy, AopProxyUtils.ultimateTargetClass(bean), transactionOrder, false);
        }
        return advice;
    }

    private static @Nullable Object monitorOf(Method method, Object bean) {
        if (!Modifier.isSynchronized(method.getModifiers())) {
            return null;
        }
        Object target = AopProxyUtils.getSingletonTarget(bean);
        if (target != null) {
            return monitorOf(method, target);
        }
        return Modifier.isStatic(method.getModifiers()) ? method.getDeclaringClass() : bean;
    }

    private void join(Advised proxy, Class<?> type, int transactionOrder, boolean outerProxyHasAspect) {
        boolean hasAspect = outerProxyHasAspect;
        Advisor[] chain = proxy.getAdvisors();
        int place = 0;
        int end = chain.length;
        boolean innermost =
                proxy.getTargetSource().isStatic() && !(AopProxyUtils.getSingletonTarget(proxy) instanceof Advised);
        while (innermost && end > 0 && chain[end - 1] instanceof Ordered last && last.getOrder() > transactionOrder) {
            end--;
        }
        for (; place < end; place++) {
            Advisor each = chain[place];
            if (each instanceof PointcutAdvisor advisor
                    && advisor.getPointcut().getClassFilter().matches(type)
                    && advisor.getPointcut().getMethodMatcher().matches(worker.method(), type)) {
                if (each.getAdvice() instanceof TransactionInterceptor || each instanceof RetriesInOnce.EachAttempt) {
                    break;
                } else if (!(each.getAdvice() instanceof ExposeInvocationInterceptor || each instanceof OnMethod)) {
                    hasAspect = true;
                }
            }
        }
        if (place == chain.length && AopProxyUtils.getSingletonTarget(proxy) instanceof Advised inner) {
            join(inner, type, transactionOrder, hasAspect);
        } else if ((place == chain.length && !proxy.getTargetSource().isStatic()) || (proxy.isFrozen() && hasAspect)) {
            warn(
                    "has a scoped or frozen proxy, so once begins before any aspect can lock or choose a tenant; with such an aspect, call FtqTemplate.once in the method");
        } else if (hasAspect) {
            proxy.addAdvisor(place, new OnMethod(this));
            proxy.addAdvisor(0, new OnMethod(this::attachDelivery));
            inProxy = true;
        }
    }

    /** Makes the worker's call of the method, through its proxy. */
    void deliver(WorkItem item, Once once, FtqTemplate.Work call) throws Exception {
        if (!inProxy || hasCommitted(item, once)) {
            run(item, once, call);
            return;
        }
        Delivery delivery = new Delivery(item, once);
        callThroughAspects(delivery, call);
        if (delivery.inOuterTransaction) {
            inProxy = false;
            warn(
                    "has an aspect that begins a transaction, so once begins before all aspects, and those outside it run twice for"
                            + " this job; if one writes, locks or chooses a tenant, use @Transactional instead");
            run(item, once, () -> callAgain(new Delivery(item, once), call));
        } else if (delivery.onOtherThread && !delivery.arrived) {
            inProxy = false;
            warn(
                    "is called on another thread by an aspect, so once begins before all aspects, and a crash can repeat the method's"
                            + " writes; remove that aspect");
            run(item, once, () -> {});
        } else if (!delivery.arrived) {
            warn("was skipped by an aspect, or called on another thread, where once does not cover it");
        }
    }

    private void run(WorkItem item, Once once, FtqTemplate.Work call) throws Exception {
        Once.Effect effect = connection -> {
            call.run();
            return null;
        };
        if (monitor == null) {
            once.run(item, name, effect);
            return;
        }
        synchronized (monitor) {
            once.run(item, name, effect);
        }
    }

    /** An aspect may take the second call for a duplicate, and would do so at each retry. */
    private void callAgain(Delivery delivery, FtqTemplate.Work call) throws Exception {
        delivery.surrounded = true;
        callThroughAspects(delivery, call);
        if (!delivery.arrived && !delivery.onOtherThread) {
            throw new PermanentFailureException(
                    worker + " has not run: an aspect has skipped it when once began the call again;"
                            + " begin its transaction with @Transactional, not in an aspect");
        }
    }

    /** A repeated delivery then skips the aspects too. The row of a tenant is only found inside them. */
    private boolean hasCommitted(WorkItem item, Once once) {
        try {
            return once.hasCommitted(item, name);
        } catch (Exception withoutTenant) {
            LOG.debug("once cannot look for its row outside the aspects", withoutTenant);
            return false;
        }
    }

    /** Throws nothing if an aspect has begun a transaction; the method was not called then. */
    private void callThroughAspects(Delivery delivery, FtqTemplate.Work call) throws Exception {
        Exception thrown = null;
        waiting.set(delivery);
        try {
            call.run();
        } catch (Exception e) {
            thrown = e;
        } finally {
            waiting.remove();
        }
        Exception failure = delivery.ofOnce == null ? thrown : delivery.ofOnce;
        if (failure != null && !delivery.inOuterTransaction) {
            throw failure;
        }
    }

    /** Runs before the aspects. An attribute follows the call to another thread, and so tells it from those of other callers. */
    private @Nullable Object attachDelivery(MethodInvocation call) throws Throwable {
        Delivery delivery = waiting.get();
        if (delivery != null && call instanceof ProxyMethodInvocation proxied) {
            proxied.setUserAttribute(DELIVERY, delivery);
        }
        return call.proceed();
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Delivery delivery = waiting.get();
        if (delivery == null) {
            if (call instanceof ProxyMethodInvocation proxied
                    && proxied.getUserAttribute(DELIVERY) instanceof Delivery attached
                    && !attached.thread.equals(Thread.currentThread())) {
                attached.onOtherThread = true;
            }
            return call.proceed();
        } else if (delivery.surrounded) {
            delivery.arrived = true;
            return call.proceed();
        } else if (RunningJob.inOwnTransaction()) {
            delivery.inOuterTransaction = true;
            throw new IllegalStateException("once must begin this transaction, so the call starts again");
        }
        delivery.arrived = true;
        delivery.ofOnce = null;
        waiting.remove();
        try {
            run(delivery.item, delivery.once, () -> {
                try {
                    call.proceed();
                } catch (Throwable thrown) {
                    delivery.ofMethod = thrown;
                    ReflectionUtils.rethrowException(thrown);
                }
            });
            return null;
        } catch (Exception e) {
            delivery.ofOnce = e.equals(delivery.ofMethod) ? null : e;
            throw e;
        } finally {
            waiting.set(delivery);
        }
    }

    private void warn(String problem) {
        if (logged.add(problem)) {
            LOG.warn(worker + " " + problem);
        }
    }

    @SuppressWarnings("serial") // No proxy of a worker is serialized.
    private final class OnMethod extends StaticMethodMatcherPointcutAdvisor {
        OnMethod(MethodInterceptor advice) {
            super(advice);
        }

        @Override
        public boolean matches(Method method, Class<?> type) {
            return AopUtils.getMostSpecificMethod(method, type)
                    .equals(AopUtils.getMostSpecificMethod(worker.method(), type));
        }
    }
}
