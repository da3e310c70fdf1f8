package org.gridspace.spring;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives each test context a temporary folder as {@code gridspace.data}, and an empty {@code gridspace.uri}. The values rank
 * below the test's own annotations and dynamic
 * properties, and above the application's configuration. All instances are equal, so test classes share their contexts as usual.
 * Spring finds this class in {@code spring.factories}.
 */
record PrivateTestFolder() implements ContextCustomizerFactory, ContextCustomizer {
    /** The name of a property source that exactly the contexts of tests have. */
    static final String NAME = "gridspacePrivateTestFolder";

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return this;
    }

    /** The folder exists only once a space has been opened in it. */
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        Path folder = Path.of(System.getProperty("java.io.tmpdir"), "gridspace-test-" + UUID.randomUUID());
        ConfigurableEnvironment environment = context.getEnvironment();
        Map<String, String> values = Map.of("gridspace.data", folder.toString(), "gridspace.uri", "");
        var data = new PropertySource<>(NAME, folder) {
            @Override
            public @Nullable Object getProperty(String name) {
                String value = values.get(name);
                return value != null && environment.getProperty("gridspace.private-test-folder", Boolean.class, true)
                        ? value
                        : null;
            }
        };
        MutablePropertySources sources = environment.getPropertySources();
        Stream.of("spring.application.json", StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
                .filter(sources::contains)
                .findFirst()
                .ifPresentOrElse(first -> sources.addBefore(first, data), () -> sources.addLast(data));
        if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans) { // destroys the first one last
            beans.registerDisposableBean(NAME, () -> TreeDeleter.tryDelete(folder));
        }
    }
}
