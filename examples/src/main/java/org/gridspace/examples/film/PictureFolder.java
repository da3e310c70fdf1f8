package org.gridspace.examples.film;

import java.awt.Dimension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import org.gridspace.examples.ExampleArgumentException;

/**
 * Lists the files of a directory, divided into images and other files. Images are recognized by content, not by
 * extension.
 *
 * @param pictures the images, sorted by name with embedded numbers compared numerically (2 before 10)
 * @param skipped the files that are not images, excluding hidden files
 */
record PictureFolder(List<Path> pictures, List<Path> skipped) {
    private static final int MAX_LISTED_NAMES = 3;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Comparator<Path> ORDER =
            Comparator.comparing(PictureFolder::sortKey).thenComparing(Comparator.naturalOrder());

    /**
     * Lists the files of a directory.
     *
     * @throws ExampleArgumentException if the directory cannot be read or contains no images
     */
    static PictureFolder of(Path folder) {
        var found = new PictureFolder(new ArrayList<>(), new ArrayList<>());
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted(ORDER).toList()) {
                if (!Files.isHidden(file)) {
                    (isPicture(file) ? found.pictures : found.skipped).add(file);
                }
            }
        } catch (IOException e) {
            throw new ExampleArgumentException("--pictures " + folder + ": "
                    + (Files.isDirectory(folder)
                            ? "cannot read the directory: " + e.getMessage()
                            : "no such directory"));
        }
        if (found.pictures.isEmpty()) {
            throw new ExampleArgumentException(
                    "--pictures " + folder + ": the directory contains no PNG, JPEG, GIF, BMP or TIFF images"
                            + (found.skipped.isEmpty() ? "" : ", only " + found.skippedNames()));
        }
        return found;
    }

    /** Returns the names of the first few files that are not images, for use in a message. */
    String skippedNames() {
        String names = skipped.stream()
                .limit(MAX_LISTED_NAMES)
                .map(file -> file.getFileName().toString())
                .collect(Collectors.joining(", "));
        return skipped.size() <= MAX_LISTED_NAMES
                ? names
                : names + " and " + (skipped.size() - MAX_LISTED_NAMES) + " more";
    }

    /** Returns the video size: the size of the first image, scaled down if necessary to fit the given maximum. */
    Dimension size(int maxWidth, int maxHeight) throws IOException {
        try (ImageInputStream in =
                ImageIO.createImageInputStream(pictures.get(0).toFile())) {
            ImageReader reader = ImageIO.getImageReaders(in).next();
            reader.setInput(in);
            int width = reader.getWidth(0);
            int height = reader.getHeight(0);
            reader.dispose();
            double scale = Math.min(1, Math.min((double) maxWidth / width, (double) maxHeight / height));
            return new Dimension(
                    FilmExample.evenSide(Math.round(width * scale)), FilmExample.evenSide(Math.round(height * scale)));
        }
    }

    private static boolean isPicture(Path file) throws IOException {
        try (ImageInputStream in = ImageIO.createImageInputStream(file.toFile())) {
            Iterator<ImageReader> readers =
                    in == null ? List.<ImageReader>of().iterator() : ImageIO.getImageReaders(in);
            return readers.hasNext();
        }
    }

    private static String sortKey(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return NUMBER.matcher(name)
                .replaceAll(number -> "0".repeat(Math.max(0, 20 - number.group().length())) + number.group());
    }
}
