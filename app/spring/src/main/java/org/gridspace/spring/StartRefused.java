package org.gridspace.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Stops the start of an application, with a message that says all that its developer needs to know. */
final class StartRefused extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    StartRefused(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Makes Spring Boot print the message in place of a stack trace. Spring finds this class in {@code spring.factories}. */
    static final class Analyzer extends AbstractFailureAnalyzer<StartRefused> {
        @Override
        protected FailureAnalysis analyze(Throwable failure, StartRefused cause) {
            return new FailureAnalysis(
                    "Gridspace: " + cause.getMessage(),
                    "Correct the cause, and start the application again. Gridspace's manual describes the properties and"
                            + " listeners in docs/guides/spring-boot.md.",
                    cause);
        }
    }
}
