package org.gridspace.cli.command;

import picocli.CommandLine.ITypeConverter;

/**
 * Converts a duration option to milliseconds. Accepts a number with a unit, such as {@code 5s}, or a bare number of
 * milliseconds.
 */
final class MillisecondsConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return Long.valueOf(text.strip());
        } catch (NumberFormatException e) {
            return new DurationConverter().convert(text).toMillis();
        }
    }
}
