package org.gridspace.junit;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.river.junit.TestTemplateBridge;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Plans the runs of a {@link GridTest}. Their seeds are 1, 2, 3 and so on, so a test never fails by chance. Stateless. */
final class GridTestExtension implements TestTemplateBridge {
    static {
        JUnitModules.read();
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), GridTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        int runs = AnnotationSupport.findAnnotation(context.getTestMethod(), GridTest.class)
                .orElseThrow()
                .faultRuns();
        var series = new GridTestRun.Series(new AtomicBoolean(), new AtomicInteger(runs));
        if (runs < 0) {
            throw new ExtensionConfigurationException("faultRuns of @GridTest must be 0 or more, but was " + runs);
        } else if (runs == 0) {
            return Stream.of(new GridTestRun(context.getDisplayName(), null, series));
        }
        return context.getConfigurationParameter(GridTestRun.SEED_PROPERTY)
                .filter(text -> !text.isBlank())
                .map(text -> LongStream.of(parseSeed(text)))
                .orElseGet(() -> LongStream.rangeClosed(1, runs))
                .mapToObj(seed -> new GridTestRun("fault seed " + seed, seed, series));
    }

    private static long parseSeed(String text) {
        try {
            long seed = Long.parseLong(text.strip());
            GridTestRun.LOG.log(
                    System.Logger.Level.WARNING,
                    "The test runs only once, because {0} is set. If its work contains random IDs or times,"
                            + " the seed gives other faults, so confirm a fix without it",
                    GridTestRun.SEED_PROPERTY);
            return seed;
        } catch (NumberFormatException e) {
            throw new ExtensionConfigurationException(
                    GridTestRun.SEED_PROPERTY + " must be the number that a failed run has printed, but was " + text,
                    e);
        }
    }
}
