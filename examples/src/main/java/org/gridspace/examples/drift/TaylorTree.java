package org.gridspace.examples.drift;

import java.util.Arrays;

/**
 * Sums the power along every straight line through a block of spectrogram channels, using Taylor's tree algorithm
 * (1974). Lines that overlap in one half of the spectrogram share the partial sum for that half. Confined to one
 * thread.
 */
final class TaylorTree {
    private final int rows;
    private final int width;
    private int[][] sums;
    private int[][] next;

    /**
     * Creates a tree for lines that start in a block of {@code width} channels.
     *
     * @param rows the number of rows; a power of two, at least 2
     */
    TaylorTree(int rows, int width) {
        this.rows = rows;
        this.width = width;
        sums = new int[rows][width + rows / 2];
        next = new int[rows][width + rows / 2];
    }

    /**
     * Returns the sum along each line. The first index is the number of channels that the line moves over all rows,
     * from 0 to {@code rows / 2}. The second index is the line's starting channel, counted from {@code first}.
     *
     * @param spectra the powers as unsigned bytes; missing rows count as 0, and channel numbers wrap around
     * @param first the channel in which the first line starts
     * @param direction 1 to follow lines and count channels upwards, -1 for downwards
     */
    int[][] lineSums(byte[][] spectra, int first, int direction) {
        for (int row = 0; row < spectra.length; row++) {
            byte[] spectrum = spectra[row];
            for (int i = 0; i < sums[row].length; i++) {
                sums[row][i] = spectrum[first + direction * i & spectrum.length - 1] & 0xff;
            }
        }
        for (int row = spectra.length; row < rows; row++) {
            Arrays.fill(sums[row], 0);
        }
        for (int half = 1; half < rows; half *= 2) {
            for (int group = 0; group < rows; group += 2 * half) {
                join(group, half);
            }
            int[][] was = sums;
            sums = next;
            next = was;
        }
        return sums;
    }

    private void join(int group, int half) {
        int length = width + rows / 2 - half;
        for (int channelShift = 0; channelShift <= half; channelShift++) {
            add(
                    sums[group + channelShift / 2],
                    sums[group + half + channelShift / 2],
                    (channelShift + 1) / 2,
                    next[group + channelShift],
                    length);
        }
    }

    private static void add(int[] early, int[] late, int shift, int[] sum, int length) {
        for (int i = 0; i < length; i++) {
            sum[i] = early[i] + late[i + shift];
        }
    }
}
