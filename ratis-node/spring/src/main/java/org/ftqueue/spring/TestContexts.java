package org.ftqueue.spring;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Keeps a test away from the cluster of {@code ftq local start} or of an exported variable. Only Spring's test context loads this class. */
final class TestContexts implements ContextCustomizerFactory {
    private static final String IN_MEMORY = "ftqueue.in-memory";

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return new Customizer();
    }

    /** All are equal, so that tests share their contexts. */
    private record Customizer() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            // Later customizers add properties, such as those of @DynamicPropertySource.
            context.addBeanFactoryPostProcessor(new Choice(context));
        }
    }

    /** Runs before the conditions of the auto-configuration. */
    private record Choice(ConfigurableApplicationContext context) implements BeanDefinitionRegistryPostProcessor {
        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            ConfigurableEnvironment environment = context.getEnvironment();
            if (Stream.of(IN_MEMORY, "ftqueue.connect", "ftqueue.connect[0]", "ftqueue.context")
                    .map(environment::getProperty)
                    .noneMatch(StringUtils::hasText)) {
                boolean hasKit = ClassUtils.isPresent("org.ftqueue.testing.InMemoryFtq", context.getClassLoader());
                environment
                        .getPropertySources()
                        .addFirst(new MapPropertySource(
                                "ftqueue", Map.of(hasKit ? IN_MEMORY : "ftqueue.without-cluster", true)));
            }
        }
    }
}
