package org.gridspace.spring;

import java.util.List;
import java.util.stream.Stream;
import org.gridspace.junit.framework.TestApplication;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Connects Spring's tests to {@code GridTest}. Spring finds this class in {@code spring.factories}. Stateless. */
final class GridTestSupport implements ContextCustomizerFactory, TestExecutionListener {
    private static final String GRID_TEST = "org.gridspace.junit.GridTest";

    /** Adds the bean {@link TestRuns}. All instances are equal, so test classes share their contexts as usual. */
    private record WithTestRuns() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getBeanFactory().registerSingleton("gridspaceTestRuns", new TestRuns());
        }
    }

    /** A class and its {@code @Nested} classes must get the same context, because they share the fields of the outer one. */
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        if (ClassUtils.isInnerClass(test)) {
            return createContextCustomizer(test.getEnclosingClass(), attributes);
        }
        return hasGridTest(test) ? new WithTestRuns() : null;
    }

    private static boolean hasGridTest(Class<?> test) {
        return Stream.of(ReflectionUtils.getAllDeclaredMethods(test))
                        .anyMatch(method -> AnnotatedElementUtils.isAnnotated(method, GRID_TEST))
                || Stream.of(test.getDeclaredClasses())
                        .filter(inner -> ClassUtils.isInnerClass(inner))
                        .anyMatch(GridTestSupport::hasGridTest);
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        if (AnnotatedElementUtils.isAnnotated(test.getTestMethod(), GRID_TEST)) {
            ApplicationContext context = test.getApplicationContext();
            context.getBeanProvider(GridConnection.class)
                    .ifAvailable(connection -> TestApplication.NEXT.set((grid, clock) -> context.getBean(TestRuns.class)
                            .attach(connection, context.getBean(Declarations.class), grid, clock)));
        }
    }

    @Override
    public void afterTestMethod(TestContext test) {
        TestApplication.NEXT.remove();
    }
}
