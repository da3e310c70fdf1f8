package org.gridspace.console.command;

import org.gridspace.discovery.WaitLimit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads how long to wait: a number of milliseconds, or one with its unit, such as {@code 5s}. */
final class Milliseconds implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return Long.valueOf(text.strip());
        } catch (NumberFormatException e) {
            try {
                return WaitLimit.parse(text).toMillis();
            } catch (IllegalArgumentException | ArithmeticException wrong) {
                throw new TypeConversionException(wrong.getMessage());
            }
        }
    }
}
