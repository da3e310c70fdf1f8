package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.spi.FileSystemProvider;
import java.util.Collections;
import java.util.List;
import java.util.ServiceLoader;
import java.util.random.RandomGenerator;
import java.util.spi.ToolProvider;
import javax.tools.JavaCompiler;
import org.gridspace.client.FormerName;
import org.gridspace.client.RemovedFields;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskApiClassLoaderTest {
    private final ClassLoader loader = new TaskApiClassLoader(new JobSpaceProvider(null));

    @ParameterizedTest
    @ValueSource(classes = {RandomGenerator.class, ToolProvider.class, JavaCompiler.class, FileSystemProvider.class})
    void serviceLoader_serviceOfTheJdk_findsTheSameProvidersAsAProgram(Class<?> service) {
        assertThat(jdkProviders(service, loader))
                .containsExactlyInAnyOrderElementsOf(jdkProviders(service, ClassLoader.getSystemClassLoader()));
    }

    private static List<String> jdkProviders(Class<?> service, ClassLoader from) {
        return ServiceLoader.load(service, from).stream()
                .filter(provider -> provider.type().getModule().isNamed())
                .map(provider -> provider.type().getName())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(classes = {FormerName.class, RemovedFields.class})
    void loadClass_annotationOfAChangedField_findsIt(Class<?> annotation) throws Exception {
        assertThat(loader.loadClass(annotation.getName())).isEqualTo(annotation);
    }

    @Test
    void loadClass_classPathOfTheRuntime_exposesOnlyTheTaskApi() throws Exception {
        assertThat(loader.loadClass(GridCallable.class.getName())).isEqualTo(GridCallable.class);
        assertThatThrownBy(() -> loader.loadClass(ChildMain.class.getName()))
                .isInstanceOf(ClassNotFoundException.class);
        assertThat(Collections.list(loader.getResources("org/gridspace/sandbox/runtime/ChildMain.class")))
                .isEmpty();
    }
}
