package org.gridspace.admin.queue;

import java.util.stream.Stream;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.AccountFigures.Part;

/**
 * A count as it is shown. Immutable.
 *
 * @param error the most by which the true number differs; 0 if the count is exact
 */
public record Estimate(long count, long error) {
    /** Rounds away the digits that the error makes meaningless, and widens the error to match. */
    static Estimate rounded(long count, long error) {
        if (error == 0) {
            return new Estimate(count, 0);
        }
        long unit = firstDigit(Math.min(count, error));
        long shown = Math.round((double) count / unit) * unit;
        return new Estimate(shown, roundedUp(error + Math.abs(shown - count)));
    }

    /** Adds up some parts of an account. */
    static Estimate of(Stream<Part> parts) {
        Estimate sum = parts.map(part -> new Estimate(part.count(), part.error()))
                .reduce(
                        new Estimate(0, 0),
                        (one, other) -> new Estimate(one.count + other.count, one.error + other.error));
        return rounded(sum.count, sum.error);
    }

    static Estimate of(Part part) {
        return rounded(part.count(), part.error());
    }

    /** Rounds up to one significant digit. */
    static long roundedUp(long number) {
        return Math.ceilDiv(number, firstDigit(number)) * firstDigit(number);
    }

    /** Returns the place value of a number's first digit. */
    private static long firstDigit(long number) {
        return number < 10 ? 1 : 10 * firstDigit(number / 10);
    }

    boolean isOne() {
        return count == 1 && error == 0;
    }

    /** Returns the text, followed by the word that fits its number. */
    String with(String one, String several) {
        return this + " " + (isOne() ? one : several);
    }

    /** Returns a text such as {@code 47}, {@code ≈6,000 ± 400} or {@code ≈3 (at most 2,000)}. */
    @Override
    public String toString() {
        String number = QuantityFormat.count(count);
        if (error == 0) {
            return number;
        }
        return "≈" + number
                + (error < count
                        ? " ± " + QuantityFormat.count(error)
                        : " (at most " + QuantityFormat.count(roundedUp(count + error)) + ")");
    }
}
