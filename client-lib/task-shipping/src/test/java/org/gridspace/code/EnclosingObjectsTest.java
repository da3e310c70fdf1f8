package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which fields of a service that implements a library's interfaces a task needs. */
class EnclosingObjectsTest {
    static class Base {
        int rate = 2;

        int price(int cents) {
            return cents * rate;
        }
    }

    static class Service extends Base implements Runnable, IntUnaryOperator, AutoCloseable {
        final Thread unsendable = new Thread();
        final IntUnaryOperator self = this;
        final Helper helper = new Helper(this);

        @Override
        public void run() {
            unsendable.interrupt();
        }

        @Override
        public int applyAsInt(int operand) {
            return unsendable.getPriority();
        }

        @Override
        public void close() {
            run();
        }

        GridCallable<?> field() {
            return () -> rate;
        }

        GridCallable<?> methods() {
            return () ->
                    IntStream.of(1).map(this::price).map(each -> price(each)).sum()
                            + getClass().getName();
        }

        GridCallable<?> twoLambdas() {
            GridCallable<?> inner = field();
            return () -> inner.call() + " of " + rate;
        }

        GridCallable<?> storedAsAnInterface() {
            return () -> IntStream.of(1).map(self).sum();
        }

        GridCallable<?> ownCall() {
            return () -> applyAsInt(1);
        }

        GridCallable<?> argument() {
            return () -> IntStream.of(1).map(this).sum();
        }

        GridCallable<?> argumentThroughAField() {
            return () -> Executors.callable(helper.service).call();
        }

        GridCallable<?> element() {
            return () -> new Object[] {rate > 1 ? this : "none"};
        }

        GridCallable<?> defaultMethod() {
            return () -> andThen(each -> each);
        }

        GridCallable<?> result() {
            return () -> this;
        }
    }

    record Helper(Service service) {}

    /** A task that is itself called through its interface, and has a lambda in a field. */
    static class Task implements GridCallable<Object> {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial")
        final Thread unsendable = new Thread();

        @SuppressWarnings("UnnecessaryLambda")
        final GridCallable<Object> part = () -> toString();

        @Override
        public Object call() {
            return unsendable;
        }
    }

    private static void pack(Object task) {
        new TaskPacker(true).pack(task, EnclosingObjectsTest.class, Map.of(), BlobStore.NONE);
    }

    static Stream<Function<Service, Object>> keptToItself() {
        return Stream.of(Service::field, Service::methods, Service::twoLambdas);
    }

    static List<Function<Service, Object>> calledOrHandedOn() {
        return List.of(
                Service::ownCall,
                Service::storedAsAnInterface,
                Service::argument,
                Service::argumentThroughAField,
                Service::element,
                Service::defaultMethod,
                Service::result);
    }

    @ParameterizedTest
    @MethodSource("keptToItself")
    void lambda_whoseServiceNoLibraryGets_needsOnlyTheFieldsThatItUses(Function<Service, Object> task) {
        assertThatCode(() -> pack(task.apply(new Service()))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("calledOrHandedOn")
    void lambda_whoseServiceMayBeCalled_needsTheFieldsOfItsInterfaces(Function<Service, Object> task) {
        assertThatThrownBy(() -> pack(task.apply(new Service()))).hasMessageContaining("field `unsendable`");
    }

    @Test
    void task_thatEnclosesALambda_needsTheFieldsOfItsOwnMethod() {
        assertThatThrownBy(() -> pack(new Task())).hasMessageContaining("field `unsendable`");
    }
}
