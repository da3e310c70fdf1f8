package org.gridspace.examples.drift;

import java.io.IOException;
import org.gridspace.task.GridCallable;

/**
 * Task that computes the data for the waterfall plot of one detected signal (a hit).
 *
 * <p>The result has one row per spectrum and is centered on the midpoint of the hit's line. Each row is averaged with
 * its neighbors along the hit's drift, because a signal is barely visible in a single spectrum. The mean noise power in
 * the result is {@link Spectrometer#NOISE}.
 *
 * @param width the number of channels in a row
 */
record WaterfallPlotTask(Recording recording, SearchParameters plan, DetectedSignal hit, int width)
        implements GridCallable<byte[][]> {
    private static final int SMOOTHING_ROWS = 4;

    @Override
    public byte[][] call() throws IOException {
        byte[][] spectra = new Spectrometer(plan).spectra(recording, hit.drift());
        byte[][] view = new byte[spectra.length][width];
        for (int row = 0; row < view.length; row++) {
            double before = (spectra.length / 2.0 - row - 0.5) * plan.channels() / plan.rate();
            long first = Math.round((hit.frequency() + hit.drift() * before) / plan.channelHertz()) - width / 2;
            for (int i = 0; i < width; i++) {
                view[row][i] = mean(spectra, row, (int) (first + i) & plan.channels() - 1);
            }
        }
        return view;
    }

    private static byte mean(byte[][] spectra, int row, int channel) {
        int from = Math.max(0, row - SMOOTHING_ROWS);
        int to = Math.min(spectra.length, row + SMOOTHING_ROWS + 1);
        int sum = 0;
        for (int i = from; i < to; i++) {
            sum += spectra[i][channel] & 0xff;
        }
        return (byte) (sum / (to - from));
    }
}
