package org.gridspace.cli.command;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;

/**
 * Converts a duration option. Accepts a number with a unit, such as {@code 5m}, or a bare number of seconds. A bare
 * number may be negative, so that the command can report the valid range.
 */
public final class SecondsConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        try {
            return Duration.ofSeconds(Long.parseLong(text.strip()));
        } catch (NumberFormatException e) {
            return new DurationConverter().convert(text);
        }
    }
}
