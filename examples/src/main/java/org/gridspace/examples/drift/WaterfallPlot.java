package org.gridspace.examples.drift;

import java.awt.BasicStroke;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Line2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * Draws a PNG image with a waterfall plot (a spectrogram with time running downwards) for each of the strongest
 * detected signals. Two dashed lines enclose the detected signal.
 */
final class WaterfallPlot {
    /** The maximum number of plots in the image. */
    static final int MAX_HITS = 6;

    /** The number of channels in a plot. Each pixel covers two channels. */
    static final int CHANNELS = 640;

    private static final int COLUMNS = 3;
    private static final int WIDTH = CHANNELS / 2;
    private static final int HEIGHT = 256;
    private static final int LEFT = 44;
    private static final int TOP = 34;
    private static final int CELL_WIDTH = WIDTH + LEFT + 10;
    private static final int CELL_HEIGHT = HEIGHT + TOP + 44;
    private static final int MARK_OFFSET = 11;

    /** The powers that are drawn in the darkest and the brightest color, as multiples of the mean noise power. */
    private static final double DARKEST = 0.8;

    private static final double BRIGHTEST = 3.2;

    private final SearchParameters plan;
    private final BufferedImage image;
    private final Graphics2D graphics;

    private WaterfallPlot(SearchParameters plan, int count) {
        this.plan = plan;
        int columns = Math.min(COLUMNS, count);
        int rows = (count + COLUMNS - 1) / COLUMNS;
        image = new BufferedImage(columns * CELL_WIDTH + 10, rows * CELL_HEIGHT, BufferedImage.TYPE_INT_RGB);
        graphics = image.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        graphics.setColor(WaterfallPalette.BACKGROUND);
        graphics.fillRect(0, 0, image.getWidth(), image.getHeight());
    }

    /**
     * Writes the plots to a PNG file.
     *
     * @param hits from 1 to {@link #MAX_HITS} hits
     * @param views the result of a {@link WaterfallPlotTask} task for each hit, {@link #CHANNELS} channels wide
     */
    static void write(Path file, SearchParameters plan, List<DetectedSignal> hits, List<byte[][]> views)
            throws IOException {
        var picture = new WaterfallPlot(plan, hits.size());
        for (int i = 0; i < hits.size(); i++) {
            picture.graphics.translate(i % COLUMNS * CELL_WIDTH + LEFT, i / COLUMNS * CELL_HEIGHT + TOP);
            picture.draw(i + 1, hits.get(i), views.get(i));
            picture.graphics.translate(-(i % COLUMNS * CELL_WIDTH + LEFT), -(i / COLUMNS * CELL_HEIGHT + TOP));
        }
        picture.graphics.dispose();
        writeCompressedPng(picture.image, file);
    }

    private static void writeCompressedPng(BufferedImage image, Path file) throws IOException {
        ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
        try (OutputStream out = Files.newOutputStream(file);
                var images = new MemoryCacheImageOutputStream(out)) {
            writer.setOutput(images);
            ImageWriteParam effort = writer.getDefaultWriteParam();
            effort.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            effort.setCompressionQuality(0); // maximum compression; PNG is lossless
            writer.write(null, new IIOImage(image, null, null), effort);
        } finally {
            writer.dispose();
        }
    }

    private void draw(int number, DetectedSignal hit, byte[][] view) {
        graphics.drawImage(shades(view), 0, 0, WIDTH, HEIGHT, null);
        mark(hit);
        graphics.setFont(new Font(Font.SANS_SERIF, Font.BOLD, 13));
        graphics.setColor(WaterfallPalette.TITLE_TEXT);
        graphics.drawString(
                String.format(Locale.ROOT, "%d   %+.3f Hz/s   S/N %.1f", number, hit.drift(), hit.signalToNoise()),
                0,
                -10);
        graphics.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, 11));
        graphics.setColor(WaterfallPalette.AXIS_TEXT);
        drawFrequencyAxis(hit.frequency() + hit.drift() * plan.seconds() / 2);
        drawTimeAxis();
    }

    private static BufferedImage shades(byte[][] view) {
        var shades = new BufferedImage(WIDTH, view.length, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < view.length; y++) {
            for (int x = 0; x < WIDTH; x++) {
                double power = ((view[y][2 * x] & 0xff) + (view[y][2 * x + 1] & 0xff)) / 2.0 / Spectrometer.NOISE;
                shades.setRGB(x, y, WaterfallPalette.shade((power - DARKEST) / (BRIGHTEST - DARKEST)));
            }
        }
        return shades;
    }

    private void mark(DetectedSignal hit) {
        double half = hit.drift() * plan.seconds() / 2 / hertzPerPixel();
        graphics.setColor(WaterfallPalette.MARK);
        graphics.setStroke(
                new BasicStroke(1.2f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10, new float[] {7, 5}, 0));
        graphics.setClip(0, 0, WIDTH, HEIGHT);
        for (int offset = -MARK_OFFSET; offset <= MARK_OFFSET; offset += 2 * MARK_OFFSET) {
            double middle = WIDTH / 2.0 + offset;
            graphics.draw(new Line2D.Double(middle - half, 0, middle + half, HEIGHT));
        }
        graphics.setClip(null);
        graphics.setStroke(new BasicStroke(1));
    }

    private double hertzPerPixel() {
        return 2 * plan.channelHertz();
    }

    private void drawFrequencyAxis(double middle) {
        double step = roundStep(WIDTH * hertzPerPixel() / 3);
        double left = middle - WIDTH / 2.0 * hertzPerPixel();
        for (double hertz = Math.ceil(left / step) * step; hertz < left + WIDTH * hertzPerPixel(); hertz += step) {
            int x = (int) Math.round((hertz - left) / hertzPerPixel());
            graphics.drawLine(x, HEIGHT, x, HEIGHT + 4);
            if (x > 25 && x < WIDTH - 50) {
                drawCentered(String.format(Locale.ROOT, step < 1 ? "%,.2f" : "%,.0f", hertz), x, HEIGHT + 17);
            }
        }
        graphics.drawString("Hz", WIDTH - 16, HEIGHT + 17);
    }

    private void drawTimeAxis() {
        double step = roundStep(plan.seconds() / 4);
        for (double time = 0; time < plan.seconds(); time += step) {
            int y = (int) Math.round(time / plan.seconds() * HEIGHT);
            graphics.drawLine(-4, y, -1, y);
            String text = String.format(Locale.ROOT, step < 1 ? "%.2f" : "%.0f", time) + (time == 0 ? " s" : "");
            graphics.drawString(text, -7 - graphics.getFontMetrics().stringWidth(text), y + 4);
        }
    }

    private void drawCentered(String text, int x, int y) {
        graphics.drawString(text, x - graphics.getFontMetrics().stringWidth(text) / 2, y);
    }

    /** Returns the largest value not above {@code max} that is 1, 2 or 5 times a power of ten. */
    private static double roundStep(double max) {
        double power = Math.pow(10, Math.floor(Math.log10(max)));
        return power * (max >= 5 * power ? 5 : max >= 2 * power ? 2 : 1);
    }
}
