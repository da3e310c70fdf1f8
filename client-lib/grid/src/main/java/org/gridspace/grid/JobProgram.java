package org.gridspace.grid;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.WeakHashMap;
import org.gridspace.client.piece.FolderStream;
import org.gridspace.code.ProgramPlaces;
import org.gridspace.job.OwnerSecret;
import org.gridspace.travel.PathPart;
import org.gridspace.travel.ProgramPath;
import org.jspecify.annotations.Nullable;

/**
 * The class path of a job's program: each jar and each folder whole, where workers get it. With a grid that is this program's own, they read its files; others find them on the disks of the space's hosts. Thread-safe.
 */
final class JobProgram {
    private static final System.Logger LOG = System.getLogger(JobProgram.class.getName());
    private static final String FOLDER = "classes/";

    private final JobInputs inputs;
    private final Map<String, byte[]> resources;
    private final boolean isLocal;
    private final @Nullable OwnerSecret secret;
    private final Map<ClassLoader, Map<String, byte[]>> known = new WeakHashMap<>(); // guarded by this

    /**
     * Nothing is brought yet.
     *
     * @param resources the job's own
     * @param isLocal whether all workers are this program's, and so can read what it reads
     * @param secret of this program's user, whose workers get what looks like a secret of the program, too; null if there is none
     */
    JobProgram(JobInputs inputs, Map<String, byte[]> resources, boolean isLocal, @Nullable OwnerSecret secret) {
        this.secret = secret;
        this.inputs = inputs;
        this.resources = resources;
        this.isLocal = isLocal;
    }

    /**
     * The job's resources, and beside them the list of the class path of a program: the same map each time.
     *
     * @param program loads its classes
     * @param own one of these
     */
    synchronized Map<String, byte[]> with(ClassLoader program, Class<?> own) {
        Map<String, byte[]> all = known.get(program);
        if (all == null) {
            List<PathPart> parts = new ArrayList<>();
            for (URL place : ProgramPlaces.of(program)) {
                add(place, own, parts);
            }
            all = new HashMap<>(resources);
            all.put(ProgramPath.FILE, ProgramPath.write(parts));
            known.put(program, all);
        }
        return all;
    }

    private void add(URL place, Class<?> own, List<PathPart> to) {
        Path file = ProgramPlaces.file(place);
        if (file != null && !Files.isReadable(file)) {
            return; // as Java, which passes over it
        }
        boolean isFolder = file != null && Files.isDirectory(file);
        String name = isFolder ? FOLDER : name(place.getPath());
        if (file != null && isLocal) {
            to.add(new PathPart(file.toUri().toString(), name));
        } else if (file == null || !isFolder && !ProgramPlaces.has(place, own)) {
            to.add(new PathPart(store(place, "whole", out -> write(place, file, out)), name));
        } else {
            addOwn(place, file, name, to);
        }
    }

    /** What looks like a secret of the program's is for this user's workers alone, and goes by itself. */
    private void addOwn(URL place, Path file, String name, List<PathPart> to) {
        SortedMap<String, byte[]> secrets;
        byte[] sealed;
        try {
            secrets = OpenPart.secrets(file);
            sealed = secrets.isEmpty() || secret == null ? new byte[0] : secret.seal(OpenPart.jar(secrets));
        } catch (IOException e) {
            throw new IllegalArgumentException("the program's class path can't be read: " + e, e);
        }
        if (secrets.isEmpty()) {
            to.add(new PathPart(store(place, "whole", out -> write(place, file, out)), name));
            return;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "{0} of {1} go to workers of this user only, as they look like secrets: JobOptions.resource gives them to all",
                String.join(", ", secrets.keySet()),
                file);
        to.add(new PathPart(store(place, "open", out -> OpenPart.write(file, out)), name(place.getPath())));
        if (sealed.length > 0) {
            to.add(new PathPart(store(place, "sealed by " + owner(), out -> out.write(sealed)), PathPart.SEALED));
        }
    }

    private String owner() {
        return secret == null ? "" : secret.owner();
    }

    private String store(URL place, String how, JobInputs.Writing writing) {
        return inputs.storeProgram(place, how, writing).toString();
    }

    /** What a jar's file is to be called: as here, as far as that can be a name anywhere. */
    private static String name(String path) {
        String[] parts = path.split("[/!]+");
        String last = parts.length == 0 ? "" : parts[parts.length - 1];
        String plain = last.replaceAll("[^A-Za-z0-9._+-]", "_");
        return plain.endsWith(".jar") ? plain : plain + ".jar";
    }

    /** Writes what is in a place: a jar as it is. */
    private static void write(URL place, @Nullable Path file, OutputStream to) throws IOException {
        if (file != null && Files.isDirectory(file)) {
            FolderStream.write(file, to);
        } else if (file != null) {
            Files.copy(file, to);
        } else {
            URLConnection connection = place.openConnection();
            URL jar = connection instanceof JarURLConnection nested ? nested.getJarFileURL() : place;
            try (InputStream in = jar.openStream()) {
                in.transferTo(to);
            }
        }
    }
}
