package org.gridspace.cli.command;

import picocli.CommandLine.ITypeConverter;

/** Converts a duration option to milliseconds. Only 0 needs no unit. */
public final class MillisecondsConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        // A negative number passes, so that the command can report the valid range.
        return text.strip().matches("0|-\\d{1,18}")
                ? Long.parseLong(text.strip())
                : new DurationConverter().convert(text).toMillis();
    }
}
