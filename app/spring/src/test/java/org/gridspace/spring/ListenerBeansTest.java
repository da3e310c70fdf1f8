package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** Tests that each way to declare a bean either starts its listeners once, or stops the start. */
public class ListenerBeansTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    public static class Message implements Entry {
        private static final long serialVersionUID = 1L;
    }

    public static class Email extends Message {
        private static final long serialVersionUID = 1L;
    }

    public static class Sms extends Message {
        private static final long serialVersionUID = 1L;
    }

    interface Outcome {}

    public record Sent(String kind, int size) implements Outcome {}

    interface Sender<T> {
        List<Outcome> send(T message);
    }

    static class Forwarder<T extends Message> implements Sender<T> {
        @Override
        @SpaceListener
        public List<Outcome> send(T message) {
            return List.of(new Sent(message.getClass().getSimpleName(), 1));
        }
    }

    static class Subclass extends Forwarder<Email> {}

    static class Generic {
        @Bean
        Forwarder<Email> sender() {
            return new Forwarder<>();
        }
    }

    static class LazyByInterface {
        @Bean
        @Lazy
        Sender<Email> sender() {
            return new Subclass();
        }
    }

    static class LazyAndOpaque {
        @Bean
        @Lazy
        Sender<Email> sender() {
            return BeanUtils.instantiateClass(Subclass.class);
        }
    }

    static class Scoped {
        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
        Subclass sender() {
            return new Subclass();
        }
    }

    static class ScopedByInterface {
        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
        Sender<Email> sender() {
            return new Subclass();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Subclass.class,
                Generic.class,
                LazyByInterface.class,
                LazyAndOpaque.class,
                Scoped.class,
                ScopedByInterface.class
            })
    void bean_forEmails_hasOneListenerThatGetsOnlyThese(Class<?> configuration) throws Exception {
        try (var context = Applications.inMemory(configuration)) {
            TypedSpace space = context.getBean(TypedSpace.class);
            if (configuration == LazyAndOpaque.class) {
                context.getBean("sender");
            }

            space.writeAll(List.of(new Sms(), new Email()), FOREVER);

            assertThat(space.take(Query.of(Sent.class), LONG)).contains(new Sent("Email", 1));
            assertThat(space.count(Query.of(Sms.class)).ready()).isOne();
            assertThat(context.getBean(Declarations.class).all()).hasSize(1);
        }
    }

    static class Wildcard {
        @Bean
        Forwarder<?> sender() {
            return new Forwarder<Email>();
        }
    }

    static class PerRequest {
        @Bean
        @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
        Subclass sender() {
            return new Subclass();
        }
    }

    static class Hidden implements Outcome {
        @SpaceListener
        void send(Email email) {}
    }

    static class NotInTheInterface {
        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
        Hidden sender() {
            return new Hidden();
        }
    }

    static Stream<Arguments> unusableBeans() {
        return Stream.of(
                Arguments.of(Forwarder.class, "parameter T is unknown"),
                Arguments.of(Wildcard.class, "parameter ? is unknown"),
                Arguments.of(PerRequest.class, "web request"),
                Arguments.of(NotInTheInterface.class, "interface"));
    }

    @ParameterizedTest
    @MethodSource("unusableBeans")
    void bean_whoseListenerCannotWork_stopsTheStart(Class<?> configuration, String cause) {
        assertThatThrownBy(() -> Applications.inMemory(configuration))
                .hasMessageContainingAll("invalid @SpaceListener", ".send", cause);
    }

    static class Counting {
        @SpaceListener(where = {"kind=Sms", "size>1"})
        void count(Sent sent) {}

        @SpaceListener(where = {"kind=Email", "size>1"})
        void archive(Sent sent) {}
    }

    static class SameQuery extends Counting {
        @SpaceListener(
                where = {"size > 1", "kind=Sms"},
                threads = 2)
        void bill(Sent sent) {}
    }

    static class WiderQuery extends Counting {
        @SpaceListener(where = "kind=Sms")
        void bill(Sent sent) {}
    }

    static class OverlappingQuery extends Counting {
        @SpaceListener(where = {"kind!=Email", "size<=2"})
        void bill(Sent sent) {}
    }

    static class SeparateQueries extends Counting {
        @SpaceListener(where = "size<=1")
        void ignore(Sent sent) {}
    }

    @Test
    void listeners_whoseConditionsExcludeEachOther_start() {
        try (var context = Applications.inMemory(SeparateQueries.class)) {
            assertThat(context.getBean(Declarations.class).all()).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {SameQuery.class, WiderQuery.class, OverlappingQuery.class})
    void listeners_thatCompeteForEntries_areRefused(Class<?> bean) {
        assertThatThrownBy(() -> Applications.inMemory(bean))
                .hasMessageContainingAll("count(Sent)", "bill(Sent)", "only one");
    }

    /** Compiles the signatures that Kotlin's compiler makes of {@code suspend} and {@code Unit?}. */
    @Test
    void kotlin_unitIsNoResult_andSuspendIsRefusedByName(@TempDir Path folder) throws Exception {
        String listener = " { @org.gridspace.spring.SpaceListener %s on(" + Email.class.getCanonicalName()
                + " e%s) { return new kotlin.Unit(); } }";
        Path unit = Files.writeString(folder.resolve("Unit.java"), "package kotlin; public class Unit {}");
        Path continuation = Files.writeString(
                folder.resolve("Continuation.java"), "package kotlin.coroutines; public class Continuation {}");
        Path beans = Files.writeString(
                folder.resolve("Beans.java"),
                "class Plain" + listener.formatted("kotlin.Unit", "") + " class Suspending"
                        + listener.formatted("Object", ", kotlin.coroutines.Continuation c"));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-d",
                                "" + folder,
                                "" + unit,
                                "" + continuation,
                                "" + beans))
                .isZero();

        try (var classes = new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
                var context = Applications.inMemory(classes.loadClass("Plain"))) {
            TypedSpace space = context.getBean(TypedSpace.class);
            space.write(new Email(), FOREVER);

            await().atMost(LONG).until(() -> space.count(Query.of(Email.class)).total() == 0);
            assertThatThrownBy(() -> Applications.inMemory(classes.loadClass("Suspending")))
                    .hasMessageContaining("runBlocking");
        }
    }
}
