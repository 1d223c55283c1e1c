package org.ftqueue.spring;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Keeps the failed attempts of a retried method out of the transaction of once, if that has begun outside the retry. Its advice is the
 * innermost, so it sees each attempt. Thread-safe.
 */
final class RetriesInOnce implements BeanPostProcessor {
    /** Of Spring, Spring Retry and Resilience4j. */
    private static final Set<String> ANNOTATIONS = Set.of("Retryable", "Retry");

    /** It has no order, so it runs after the post-processors that make proxies. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            EachAttempt advisor = new EachAttempt();
            if (AopUtils.canApply(advisor.getPointcut(), AopUtils.getTargetClass(bean))) {
                proxy.addAdvisor(advisor);
            }
        }
        return bean;
    }

    private static @Nullable Object attempt(MethodInvocation call) throws Throwable {
        Optional<OnceAttempts> once = OnceAttempts.ofThisTransaction();
        return once.isPresent() ? once.get().run(call) : call.proceed();
    }

    @SuppressWarnings("serial") // No proxy of a worker is serialized.
    static final class EachAttempt extends StaticMethodMatcherPointcutAdvisor {
        EachAttempt() {
            super((MethodInterceptor) RetriesInOnce::attempt);
        }

        @Override
        public boolean matches(Method method, Class<?> type) {
            return isRetried(AopUtils.getMostSpecificMethod(method, type)) || isRetried(type);
        }

        private static boolean isRetried(AnnotatedElement element) {
            return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
                    .anyMatch(annotation ->
                            ANNOTATIONS.contains(annotation.getType().getSimpleName()));
        }
    }
}
