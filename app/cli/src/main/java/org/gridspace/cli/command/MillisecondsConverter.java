package org.gridspace.cli.command;

import org.gridspace.common.DurationParser;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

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
            try {
                return DurationParser.parse(text).toMillis();
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException(wrong.getMessage());
            }
        }
    }
}
