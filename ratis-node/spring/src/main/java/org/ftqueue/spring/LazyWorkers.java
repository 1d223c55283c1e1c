package org.ftqueue.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.util.ClassUtils;

/**
 * Finds workers in lazy beans that are declared by an interface or a superclass. Spring learns the class of such a bean only by creating
 * it. So this searches the application's packages for classes with workers, and creates the lazy beans that could be of such a class.
 * A worker that this search misses is refused when its bean is created. Thread-safe.
 */
final class LazyWorkers implements SmartInitializingSingleton, BeanPostProcessor {
    private final ConfigurableListableBeanFactory beans;

    /** The lazy beans that are taken to have no workers. */
    private volatile List<String> leftLazy = List.of();

    LazyWorkers(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<String> unknown = Stream.of(beans.getBeanDefinitionNames())
                .filter(this::mayHideAWorker)
                .toList();
        if (unknown.isEmpty()) {
            return;
        }
        Set<String> packages =
                new TreeSet<>(AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of());
        unknown.forEach(name -> packages.add(declaringPackage(name)));
        // The default package would be the whole class path.
        packages.remove("");
        List<Class<?>> workers = new ArrayList<>();
        packages.stream()
                .filter(each -> packages.stream().noneMatch(outer -> each.startsWith(outer + ".")))
                .forEach(each -> workers.addAll(workerClasses(each)));
        for (String name : unknown) {
            if (workers.stream().anyMatch(typeOf(name)::isAssignableFrom)) {
                beans.getBean(name);
            }
        }
        leftLazy =
                unknown.stream().filter(name -> !beans.containsSingleton(name)).toList();
    }

    private boolean mayHideAWorker(String name) {
        if (beans.containsSingleton(name)) {
            return false;
        }
        BeanDefinition definition = beans.getMergedBeanDefinition(name);
        return definition.isSingleton()
                && !definition.isAbstract()
                && !WorkerMethod.isOfSpring(declaringPackage(name) + ".")
                && WorkerMethod.annotated(typeOf(name)).isEmpty();
    }

    private Class<?> typeOf(String name) {
        return Objects.requireNonNullElse(beans.getType(name, false), Object.class);
    }

    /** Returns the package of the bean's {@code @Bean} method, or "" if it has none. */
    private String declaringPackage(String name) {
        MethodMetadata method = beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition annotated
                ? annotated.getFactoryMethodMetadata()
                : null;
        return method == null ? "" : ClassUtils.getPackageName(method.getDeclaringClassName());
    }

    /** Reads the class files of a package and its subpackages, and loads only the classes with workers. */
    private List<Class<?>> workerClasses(String root) {
        ClassLoader loader = beans.getBeanClassLoader();
        CachingMetadataReaderFactory readers = new CachingMetadataReaderFactory(loader);
        List<Class<?>> found = new ArrayList<>();
        try {
            for (Resource file : new PathMatchingResourcePatternResolver(loader)
                    .getResources("classpath*:" + root.replace('.', '/') + "/**/*.class")) {
                AnnotationMetadata type = readers.getMetadataReader(file).getAnnotationMetadata();
                if (type.hasAnnotatedMethods(FtqWorker.class.getName())) {
                    found.add(ClassUtils.resolveClassName(type.getClassName(), loader));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot search package " + root + " for @FtqWorker methods", e);
        }
        return found;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (leftLazy.contains(name) && !WorkerMethod.annotated(bean.getClass()).isEmpty()) {
            throw new IllegalStateException(
                    "the @FtqWorker of lazy bean '" + name + "' was not found at the start; declare the bean as "
                            + bean.getClass().getName() + ", or with @Lazy(false)");
        }
        return bean;
    }
}
