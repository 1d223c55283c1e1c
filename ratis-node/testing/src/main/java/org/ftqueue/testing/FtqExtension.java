package org.ftqueue.testing;

import org.ftqueue.client.FtqClient;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each JUnit test a new {@link InMemoryFtq}. With {@code @ExtendWith(FtqExtension.class)}, a test and its {@code @BeforeEach} and
 * {@code @AfterEach} methods can have parameters of that type and of {@link FtqClient}.
 */
public final class FtqExtension implements ParameterResolver, AfterEachCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(FtqExtension.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == InMemoryFtq.class || type == FtqClient.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException(
                    "each test has its own InMemoryFtq; make it a parameter of the test or of a @BeforeEach method");
        }
        InMemoryFtq ftq = context.getStore(NAMESPACE).get(InMemoryFtq.class, InMemoryFtq.class);
        if (ftq == null) {
            ftq = new InMemoryFtq();
            context.getStore(NAMESPACE).put(InMemoryFtq.class, ftq);
        }
        return parameter.getParameter().getType() == FtqClient.class ? ftq.client() : ftq;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        InMemoryFtq ftq = context.getStore(NAMESPACE).remove(InMemoryFtq.class, InMemoryFtq.class);
        if (ftq != null) {
            ftq.close();
        }
    }
}
