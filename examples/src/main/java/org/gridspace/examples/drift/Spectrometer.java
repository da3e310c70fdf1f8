package org.gridspace.examples.drift;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Computes the power spectra of a recording after compensating for a given frequency drift, so that a signal with that
 * drift stays in one frequency channel. Confined to one thread.
 */
final class Spectrometer {
    /** The mean noise power in a normalized spectrum. */
    static final int NOISE = 32;

    /** The number of adjacent channels that share one estimate of the noise level. */
    private static final int NOISE_BLOCK_CHANNELS = 4096;

    private static final int NOISE_SAMPLE_STRIDE = 8;
    private static final int MAX_POWER = 255;

    private final SearchParameters plan;
    private final SineTable sineTable = new SineTable();
    private final float[] window;
    private final FastFourierTransform fft;

    Spectrometer(SearchParameters plan) {
        this.plan = plan;
        fft = new FastFourierTransform(plan.channels());
        window = new float[plan.channels()];
        for (int i = 0; i < window.length; i++) {
            window[i] = 0.5f - 0.5f * sineTable.cosine((i + 0.5) / window.length); // Hann window
        }
    }

    /**
     * Returns the normalized powers as unsigned bytes, indexed by spectrum and channel. A signal that drifts by
     * {@code drift} Hz/s appears in the same channel of every spectrum: the channel of its initial frequency.
     */
    byte[][] spectra(Recording recording, double drift) throws IOException {
        ByteBuffer samples = recording.open(plan.samples());
        byte[][] spectra = new byte[plan.spectra()][];
        for (int i = 0; i < spectra.length; i++) {
            recording.format().read(samples, fft.real(), fft.imaginary());
            removeDrift(drift, (long) i * plan.channels());
            fft.transform();
            spectra[i] = normalized(powers());
        }
        return spectra;
    }

    /** Multiplies the samples by the window function and by a chirp that drifts in the opposite direction. */
    private void removeDrift(double drift, long firstSample) {
        float[] real = fft.real();
        float[] imaginary = fft.imaginary();
        double halfDrift = drift / 2 / plan.rate() / plan.rate();
        for (int i = 0; i < real.length; i++) {
            double time = firstSample + i;
            double angle = halfDrift * time * time;
            float cosine = window[i] * sineTable.cosine(angle);
            float sine = window[i] * sineTable.sine(angle);
            float turned = real[i] * cosine + imaginary[i] * sine;
            imaginary[i] = imaginary[i] * cosine - real[i] * sine;
            real[i] = turned;
        }
    }

    private float[] powers() {
        float[] powers = fft.real();
        float[] imaginary = fft.imaginary();
        for (int i = 0; i < powers.length; i++) {
            powers[i] = powers[i] * powers[i] + imaginary[i] * imaginary[i];
        }
        return powers;
    }

    /**
     * Divides the powers by the local noise level, which removes the receiver's frequency response and broadband
     * flashes. The noise level is estimated from the median, which signals barely affect. Powers are clipped at eight
     * times the noise level, so that a single burst is not detected as a line.
     */
    private static byte[] normalized(float[] powers) {
        byte[] normalized = new byte[powers.length];
        int width = Math.min(NOISE_BLOCK_CHANNELS, powers.length);
        float[] sampled = new float[Math.max(1, width / NOISE_SAMPLE_STRIDE)];
        for (int from = 0; from < powers.length; from += width) {
            for (int i = 0; i < sampled.length; i++) {
                sampled[i] = powers[from + i * NOISE_SAMPLE_STRIDE];
            }
            Arrays.sort(sampled);
            double mean = sampled[sampled.length / 2] / StrictMath.log(2);
            float scale = mean > 0 ? (float) (NOISE / mean) : 0;
            for (int i = from; i < from + width; i++) {
                normalized[i] = (byte) Math.min(MAX_POWER, (int) (powers[i] * scale + 0.5f));
            }
        }
        return normalized;
    }
}
