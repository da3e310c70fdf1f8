package org.gridspace.grid;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.concurrent.Future;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.gridspace.code.PublishedJarDetector;
import org.gridspace.graph.CannotTravel;

/**
 * Explains the refusal of a task that a library has wrapped around the program's function, in order to complete a
 * future or to notify a subscriber. The usual advice does not fit such a task, because the program cannot change what
 * the task refers to. Stateless.
 */
final class WrapperTaskAdvice {
    private WrapperTaskAdvice() {}

    /**
     * Returns an exception with advice for wrapper tasks, or the refusal itself if it is not about such a task.
     *
     * @param function the class of the task, without the JDK's own wrappers
     */
    static IllegalArgumentException adapt(IllegalArgumentException refusal, Class<?> function) {
        if (!(refusal.getCause() instanceof CannotTravel cause)
                || !cause.isAboutThreads()
                || !(Future.class.isAssignableFrom(function) || isFromLibrary(function))) {
            return refusal;
        }
        return new IllegalArgumentException(
                "the task cannot be sent to a worker: it was created by "
                        + function.getNestHost().getName()
                        + ", and refers to a future, thread or executor of this program. A wrapper that completes a"
                        + " future or notifies a subscriber works only within one JVM. Pass your function directly to"
                        + " the grid's executor, as in pool.submit(() -> …), and adapt the result, which is a Future and"
                        + " a CompletionStage. For example, use toCompletableFuture(), Mono.fromCompletionStage,"
                        + " Single.fromCompletionStage, JdkFutureAdapters.listenInPoolThread or Kotlin's await()",
                cause);
    }

    private static boolean isFromLibrary(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL location = source == null ? null : source.getLocation();
        try {
            return location != null && location.getProtocol().equals("file") && isLibrary(Path.of(location.toURI()));
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            return false; // the usual advice names the refused object
        }
    }

    /** An executable jar is the program, even if it contains the licenses of its libraries. */
    private static boolean isLibrary(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (var jar = new JarFile(file.toFile());
                var content = new JarContent(file)) {
            Manifest manifest = jar.getManifest();
            return (manifest == null || manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS) == null)
                    && PublishedJarDetector.isPublished(file, content.names(), content::open);
        }
    }
}
