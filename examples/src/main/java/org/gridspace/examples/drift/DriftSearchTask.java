package org.gridspace.examples.drift;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.task.GridCallable;

/**
 * Task that searches the whole frequency band for signals whose frequency drifts at approximately one given rate.
 *
 * @param recording the recording to search
 * @param plan the search parameters
 * @param drift the coarse drift rate in Hz/s, which is removed from the samples before the spectra are computed
 */
record DriftSearchTask(Recording recording, SearchParameters plan, double drift)
        implements GridCallable<List<DetectedSignal>> {
    private static final int CHANNELS_PER_BLOCK = 2048;

    @Override
    public List<DetectedSignal> call() throws IOException {
        byte[][] spectra = new Spectrometer(plan).spectra(recording, drift);
        int width = Math.min(CHANNELS_PER_BLOCK, plan.channels());
        var tree = new TaylorTree(plan.rows(), width);
        int threshold = (int) Math.ceil(plan.threshold() * Spectrometer.NOISE);
        List<DetectedSignal> hits = new ArrayList<>();
        for (int direction = -1; direction <= 1; direction += 2) {
            for (int first = 0; first < plan.channels(); first += width) {
                int[][] lines = tree.lineSums(spectra, first, direction);
                for (int i = 0; i < width; i++) {
                    int channelShift = strongest(lines, i);
                    if (lines[channelShift][i] >= threshold) {
                        hits.add(hit(first + direction * i, direction * channelShift, lines[channelShift][i]));
                    }
                }
            }
        }
        return DetectedSignal.distinct(hits, plan);
    }

    private int strongest(int[][] lines, int channel) {
        int strongest = 0;
        for (int channelShift = 1; channelShift <= plan.rows() / 2; channelShift++) {
            if (lines[channelShift][channel] > lines[strongest][channel]) {
                strongest = channelShift;
            }
        }
        return strongest;
    }

    private DetectedSignal hit(int channel, int channelShift, int sum) {
        int half = plan.channels() / 2;
        int fromMiddle = (channel + half & plan.channels() - 1) - half;
        double residualDrift = channelShift * plan.driftStep();
        double halfSpectrum = plan.channels() / plan.rate() / 2;
        return new DetectedSignal(
                fromMiddle * plan.channelHertz() - residualDrift * halfSpectrum,
                drift + residualDrift,
                plan.signalToNoise((double) sum / Spectrometer.NOISE));
    }
}
