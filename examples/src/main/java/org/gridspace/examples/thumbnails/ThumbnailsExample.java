package org.gridspace.examples.thumbnails;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArgumentException;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.Outcome;
import org.gridspace.task.GridFile;

/** The {@code thumbnails} example, in which each element takes a file and returns one. Stateless. */
public final class ThumbnailsExample implements Example {
    private static final int MAX_SIDE = 4096;

    /** Creates the example. */
    public ThumbnailsExample() {}

    @Override
    public String name() {
        return "thumbnails";
    }

    @Override
    public String summary() {
        return "Make a thumbnail of each picture in a folder.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                new ExampleOption(
                        "pictures",
                        "FOLDER",
                        "Directory of JPEG, PNG, GIF and BMP files. Default: the working directory."),
                new ExampleOption("out", "FOLDER", "Directory for the thumbnails. Default: thumbnails."),
                ExampleOption.number("size", "PIXELS", "Longer side of a thumbnail. Default: 200.", 1, MAX_SIDE));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress) {
        Path folder = arguments.path("pictures").orElse(Path.of("."));
        Path target = arguments.path("out").orElse(Path.of("thumbnails"));
        int side = (int) arguments.number("size", 200, 1, MAX_SIDE);
        if (!Files.isDirectory(folder)) {
            throw new ExampleArgumentException("--pictures " + folder + ": is not a directory");
        }
        Path earlier = target.toAbsolutePath().normalize();
        List<GridFile> pictures = GridFile.list(folder, "**")
                .filter(file -> file.name().matches("(?is).*\\.(jpe?g|png|gif|bmp)"))
                .filter(file -> !file.path().normalize().startsWith(earlier))
                .toList();
        int done = 0;
        int failed = 0;
        try (GridExecutor pool = grid.executor(name());
                Stream<Outcome<GridFile>> all = pool.map(pictures, picture -> Thumbnails.of(picture, side))
                        .unordered()
                        .outcomes()) {
            for (Iterator<Outcome<GridFile>> each = all.iterator();
                    each.hasNext();
                    progress.progress(++done, pictures.size())) {
                Outcome<GridFile> outcome = each.next();
                GridFile thumbnail = outcome.value();
                String name = pictures.get((int) outcome.index()).name();
                if (thumbnail == null) {
                    out.println("thumbnails: skipped " + name + ": " + outcome.failure());
                    failed++;
                } else {
                    thumbnail.saveAs(target.resolve(name + ".jpg")); // not under its own name, which a worker chooses
                }
            }
        }
        out.println("thumbnails: " + (done - failed) + " of " + pictures.size() + " pictures in " + target);
        return failed == 0 ? 0 : 1;
    }
}
