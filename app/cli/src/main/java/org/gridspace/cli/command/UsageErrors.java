package org.gridspace.cli.command;

import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;

/**
 * Creates the exceptions for invalid command-line usage. Such an exception makes the command print one line and exit
 * with code 2.
 */
public final class UsageErrors {
    private UsageErrors() {}

    /** Returns a usage error with the given message. */
    public static CommandFailedException of(String message) {
        return new CommandFailedException(ExitCode.USAGE, message);
    }

    /**
     * Returns the value that {@code factory} builds from command-line values, converting an
     * {@link IllegalArgumentException} into a usage error.
     */
    public static <T> T validate(Supplier<T> factory) {
        try {
            return factory.get();
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Wraps {@code parse} so that an {@link IllegalArgumentException} becomes a usage error that names {@code option}.
     */
    public static <T> Function<String, T> checking(String option, Function<String, T> parse) {
        return text -> {
            try {
                return parse.apply(text);
            } catch (IllegalArgumentException e) {
                throw new CommandFailedException(ExitCode.USAGE, option + ": " + e.getMessage(), e);
            }
        };
    }
}
