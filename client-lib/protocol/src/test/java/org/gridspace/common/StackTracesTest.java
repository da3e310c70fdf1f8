package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests exceptions with unusual chains of causes. */
class StackTracesTest {
    private static final class EndlessException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public synchronized Throwable getCause() {
            return new EndlessException();
        }
    }

    @Test
    void summary_frameThatNamesAMachine_isNoPlace() {
        var thrown = new IllegalStateException("no street");
        thrown.setStackTrace(new StackTraceElement[] {
            new StackTraceElement("com.shop.Ship", "run", "Ship.java", 12),
            new StackTraceElement("com.shop.Task", "run", "on machine attic", -1)
        });

        assertThat(StackTraces.summary(thrown, StackTracesTest.class)).endsWith("no street, at Ship.java:12");
    }

    @Test
    void ifUnsafe_endlessCauses_areNotPrinted() {
        var outer = new IllegalStateException("outer");
        outer.addSuppressed(new EndlessException());

        assertThat(StackTraces.ifUnsafe(new EndlessException()))
                .contains("EndlessException")
                .hasLineCount(1);
        assertThat(StackTraces.ifUnsafe(outer)).contains("outer").hasLineCount(1);
    }

    @Test
    void ifUnsafe_circularCausesAndManySuppressedExceptions_areSafe() {
        var outer = new IllegalStateException("outer");
        outer.initCause(new IllegalArgumentException("inner", outer));
        for (int i = 0; i < 1_000; i++) {
            outer.addSuppressed(new IllegalStateException("attempt " + i));
        }

        assertThat(StackTraces.ifUnsafe(outer)).isNull();
    }

    @Test
    void ifUnsafe_safeException_asksForItsCauseOnce() {
        var calls = new AtomicInteger();
        var counting = new IllegalStateException() {
            @Override
            public synchronized @Nullable Throwable getCause() {
                calls.incrementAndGet();
                return null;
            }
        };

        assertThat(StackTraces.ifUnsafe(counting)).isNull();
        assertThat(calls).hasValue(1);
    }

    @Test
    void causes_ofAnyChain_startWithTheExceptionAndEnd() {
        var outer = new IllegalStateException(new IllegalArgumentException());

        assertThat(StackTraces.causes(outer)).containsExactly(outer, outer.getCause());
        assertThat(StackTraces.causes(new EndlessException())).hasSizeBetween(20, 100);
        assertThat(StackTraces.causes(null)).isEmpty();
    }
}
