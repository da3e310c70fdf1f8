package org.gridspace.grid.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarFile;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.common.Sha256;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.grid.upload.ClassPathHashCache.Fingerprint;
import org.gridspace.grid.upload.JobInputStore.ContentWriter;
import org.gridspace.grid.upload.RetainedBlobs.Hosts;
import org.gridspace.grid.upload.UploadedClassPathEntry.Encrypted;
import org.gridspace.job.ContentKey;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * Examines the jars and folders of a job's class path, and uploads the parts into which {@link ClassPathSplitter}
 * divides them. An unchanged entry that the space's hosts already have is neither examined nor uploaded again.
 * Thread-safe.
 */
public final class ClassPathUploader {
    private static final System.Logger LOG = System.getLogger(ClassPathUploader.class.getName());

    /** Part of each cache key. Change it whenever the rules that split an entry change. */
    private static final String RULES = "allow-list 6";

    private static final String TRUSTED_PART = "trusted part";
    private static final String REPLACED = " replaced";
    private static final String PROPERTIES = "the program's system properties";

    private final JobInputStore inputs;
    private final UploadedClassPathCache cache;
    private final PrivateFolders privateFolders;

    /** Uploads one entry. */
    @FunctionalInterface
    private interface Upload {
        /** @param again produces the entry's open part again, in case the space loses it */
        UploadedClassPathEntry run(ContentWriter again) throws IOException;
    }

    /** Like {@link Upload}, for a jar that is given as a file. */
    @FunctionalInterface
    private interface JarUpload {
        UploadedClassPathEntry run(Path jar, ContentWriter again) throws IOException;
    }

    /** Writes the part of a jar that every worker receives. */
    @FunctionalInterface
    private interface OpenPart {
        void write(Path jar, OutputStream out) throws IOException;
    }

    /** Copies a jar to a file, which the caller deletes. */
    @FunctionalInterface
    private interface TemporaryJar {
        Path create() throws IOException;
    }

    public ClassPathUploader(JobInputStore inputs, UploadedClassPathCache cache, PrivateFolders privateFolders) {
        this.inputs = inputs;
        this.cache = cache;
        this.privateFolders = privateFolders;
    }

    /** Uploads the parts of a jar or folder. */
    public UploadedClassPathEntry uploadSplit(URL place, OwnFileCriteria program, LoadedClassPath loaded)
            throws IOException {
        Path file = ClassPathResolver.file(place);
        String variant = RULES + program.projects();
        if (file == null || !Files.isDirectory(file)) {
            return uploadJar(
                    place,
                    variant,
                    loaded,
                    (jar, out) -> ClassPathSplitter.ofJar(jar, program).writeOpen(out),
                    (jar, again) -> upload(place, ClassPathSplitter.ofJar(jar, program), again));
        }
        FolderContent folder = FolderContent.list(file, privateFolders);
        String names = folder.isGeneralPurpose() ? program.resourceNames().toString() : "";
        PathFingerprint files = folder.fingerprint();
        loaded.checkFolder(file, files);
        return cached(
                place,
                Fingerprint.of(place, variant + names, files),
                out -> ClassPathSplitter.ofFolder(FolderContent.list(file, privateFolders), program)
                        .writeOpen(out),
                again -> upload(place, ClassPathSplitter.ofFolder(folder, program), again));
    }

    /** Uploads a jar unchanged, for workers that the program has started. */
    public UploadedClassPathEntry uploadWhole(URL place, LoadedClassPath loaded) throws IOException {
        return uploadJar(
                place,
                "whole",
                loaded,
                Files::copy,
                (jar, again) -> new UploadedClassPathEntry(
                        inputs.storeRetained(describe(place), out -> Files.copy(jar, out), again),
                        null,
                        WithheldNames.NONE,
                        WithheldNames.NONE));
    }

    /** Uploads system properties as an encrypted jar with the file {@link ProgramEnvironment#PROPERTIES_FILE}. */
    public Encrypted uploadProperties(Map<String, String> values) {
        Hosts hosts = inputs.blobs().hosts();
        Encrypted known = hosts == null ? null : cache.findProperties(values, hosts);
        if (hosts != null && known != null && inputs.blobs().tryAdopt(known.blob(), hosts, PROPERTIES)) {
            return known;
        }
        Encrypted stored = encrypt(
                PROPERTIES,
                out -> JarContent.write(
                        List.of(ProgramEnvironment.PROPERTIES_FILE),
                        name -> new ByteArrayInputStream(ProgramEnvironment.write(values)),
                        out));
        cache.putProperties(values, stored);
        return stored;
    }

    /** Uploads the version of a jar that the program runs. */
    private UploadedClassPathEntry uploadJar(
            URL place, String variant, LoadedClassPath loaded, OpenPart part, JarUpload upload) throws IOException {
        Path file = ClassPathResolver.file(place);
        Path containing = ClassPathHashCache.containingFile(place);
        Fingerprint fingerprint = ClassPathHashCache.fingerprint(place, variant);
        JarFile replaced = containing == null ? null : loaded.replacedJar(containing);
        if (file == null) { // Only its class loader can read this entry, such as a library inside a Spring Boot jar.
            return uploadCopy(
                    place, replaced == null ? fingerprint : null, () -> JarContent.temporaryCopy(place), part, upload);
        }
        if (replaced == null) {
            UploadedClassPathEntry entry = cached(
                    place,
                    fingerprint,
                    out -> part.write(file, out),
                    out -> Files.copy(file, out),
                    again -> upload.run(file, again));
            boolean isUnchanged = Objects.equals(fingerprint, ClassPathHashCache.fingerprint(place, variant));
            replaced = isUnchanged ? null : loaded.replacedJar(file);
            if (replaced == null) {
                return entry;
            }
        }
        JarFile open = replaced;
        return uploadCopy(
                place,
                Fingerprint.ofContent(place, variant + REPLACED, digestOfEntries(open)),
                () -> JarContent.temporaryCopy(open),
                part,
                upload);
    }

    private UploadedClassPathEntry uploadCopy(
            URL place, @Nullable Fingerprint fingerprint, TemporaryJar source, OpenPart part, JarUpload upload)
            throws IOException {
        ContentWriter files = out -> {
            Path copy = source.create();
            try {
                part.write(copy, out);
            } finally {
                Files.delete(copy);
            }
        };
        return cached(place, fingerprint, files, again -> {
            Path copy = source.create();
            try {
                return upload.run(copy, again);
            } finally {
                Files.delete(copy);
            }
        });
    }

    private static byte[] digestOfEntries(JarFile jar) {
        MessageDigest digest = Sha256.newDigest();
        jar.stream()
                .map(entry -> entry.getName() + " " + entry.getSize() + " " + entry.getCrc() + "\n")
                .forEach(line -> digest.update(line.getBytes(StandardCharsets.UTF_8)));
        return digest.digest();
    }

    private UploadedClassPathEntry cached(
            URL place, @Nullable Fingerprint fingerprint, ContentWriter files, Upload upload) throws IOException {
        return cached(place, fingerprint, files, files, upload);
    }

    /**
     * @param files produces the open part of the entry again
     * @param whole does the same with less work, if it is known that nothing is withheld
     */
    private UploadedClassPathEntry cached(
            URL place, @Nullable Fingerprint fingerprint, ContentWriter files, ContentWriter whole, Upload upload)
            throws IOException {
        Hosts hosts = inputs.blobs().hosts();
        UploadedClassPathEntry known = hosts == null ? null : cache.find(fingerprint, hosts);
        if (hosts != null && known != null && (known.encrypted() == null || adopt(known.encrypted(), hosts, place))) {
            inputs.blobs().adopt(known.open(), hosts, describe(place), known.isWhole() ? whole : files);
            return known;
        }
        UploadedClassPathEntry stored = upload.run(files);
        cache.put(fingerprint, stored);
        return stored;
    }

    private boolean adopt(Encrypted part, Hosts hosts, URL place) {
        return inputs.blobs().tryAdopt(part.blob(), hosts, describe(place));
    }

    private UploadedClassPathEntry upload(URL place, ClassPathSplitter split, ContentWriter files) throws IOException {
        var unsent = split.unsent();
        LOG.log(
                System.Logger.Level.DEBUG,
                () -> "In " + place + ", only trusted workers get " + split.trusted() + ", and none gets " + unsent);
        BlobReference open = inputs.storeRetained(describe(place), split::writeOpen, files);
        Encrypted encrypted = split.trusted().isEmpty() ? null : uploadTrusted(place, split);
        return new UploadedClassPathEntry(open, encrypted, WithheldNames.of(split.trusted()), WithheldNames.of(unsent));
    }

    /** Uploads the part for trusted workers, unless the hosts have it from a time when only other files differed. */
    private Encrypted uploadTrusted(URL place, ClassPathSplitter split) throws IOException {
        MessageDigest content = Sha256.newDigest();
        split.writeTrusted(new DigestOutputStream(OutputStream.nullOutputStream(), content));
        Fingerprint fingerprint = Fingerprint.ofContent(place, TRUSTED_PART, content.digest());
        Hosts hosts = inputs.blobs().hosts();
        UploadedClassPathEntry known = hosts == null ? null : cache.find(fingerprint, hosts);
        if (hosts != null && known != null && known.encrypted() != null && adopt(known.encrypted(), hosts, place)) {
            return known.encrypted();
        }
        Encrypted stored = encrypt(describe(place), out -> {
            content.reset(); // a file may have changed since it was hashed
            split.writeTrusted(new DigestOutputStream(out, content));
        });
        cache.put(Fingerprint.ofContent(place, TRUSTED_PART, content.digest()), UploadedClassPathEntry.of(stored));
        return stored;
    }

    private Encrypted encrypt(String what, ContentWriter content) {
        ContentKey key = ContentKey.random();
        ContentWriter encrypted = out -> {
            try (OutputStream encrypting = key.encrypting(out)) {
                content.to(encrypting);
            }
        };
        BlobReference blob = inputs.storeRetained(what, encrypted, null); // each encryption yields other bytes
        return new Encrypted(blob, key);
    }

    private static String describe(URL place) {
        return "the program's class path (" + place + ")";
    }
}
