package org.gridspace.grid;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import org.gridspace.client.piece.BlobReference;
import org.gridspace.client.piece.Pieces;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.grid.ClassPathHashCache.Fingerprint;
import org.gridspace.grid.UploadedClassPathEntry.Encrypted;
import org.gridspace.job.ContentKey;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * Examines the jars and folders of a job's class path, and uploads the parts into which {@link ClassPathSplitter}
 * divides them. An unchanged entry that the space's hosts already have is neither examined nor uploaded again.
 * Thread-safe.
 */
final class ClassPathUploader {
    private static final System.Logger LOG = System.getLogger(ClassPathUploader.class.getName());

    /** Part of each cache key. Change it whenever the rules that split an entry change. */
    private static final String RULES = "allow-list 4";

    private static final String TRUSTED_PART = "trusted part";

    private final JobInputStore inputs;
    private final Pieces hosts;
    private final UploadedClassPathCache cache;
    private final PrivateFolders privateFolders;

    /** Uploads one entry. */
    @FunctionalInterface
    private interface Upload {
        UploadedClassPathEntry run() throws IOException;
    }

    /** Uploads one jar, given as a file. */
    @FunctionalInterface
    private interface JarUpload {
        UploadedClassPathEntry run(Path jar) throws IOException;
    }

    ClassPathUploader(JobInputStore inputs, Pieces hosts, UploadedClassPathCache cache, PrivateFolders privateFolders) {
        this.inputs = inputs;
        this.hosts = hosts;
        this.cache = cache;
        this.privateFolders = privateFolders;
    }

    /** Uploads the parts of a jar or folder. */
    UploadedClassPathEntry uploadSplit(URL place, OwnFileCriteria program) throws IOException {
        Path file = ClassPathResolver.file(place);
        String variant = RULES + program.projects();
        if (file == null || !Files.isDirectory(file)) {
            return uploadJar(place, variant, jar -> upload(place, ClassPathSplitter.ofJar(jar, program)));
        }
        FolderContent folder = FolderContent.list(file, privateFolders);
        String names = folder.isGeneralPurpose() ? program.resourceNames().toString() : "";
        return cached(
                Fingerprint.of(place, variant + names, folder.fingerprint()),
                () -> upload(place, ClassPathSplitter.ofFolder(folder, program)));
    }

    /** Uploads a jar unchanged, for workers that the program has started. */
    UploadedClassPathEntry uploadWhole(URL place) throws IOException {
        return uploadJar(
                place,
                "whole",
                jar -> new UploadedClassPathEntry(
                        inputs.storeRetained(describe(place), out -> Files.copy(jar, out)),
                        null,
                        WithheldNames.NONE,
                        WithheldNames.NONE));
    }

    /** Uploads system properties as an encrypted jar with the file {@link ProgramEnvironment#PROPERTIES_FILE}. */
    Encrypted uploadProperties(Map<String, String> values) {
        Encrypted known = cache.findProperties(values, hosts);
        if (known != null) {
            inputs.retain(known.blob());
            return known;
        }
        Encrypted stored = encrypt(
                "the program's system properties",
                out -> JarContent.write(
                        List.of(ProgramEnvironment.PROPERTIES_FILE),
                        name -> new ByteArrayInputStream(ProgramEnvironment.write(values)),
                        out));
        cache.putProperties(values, stored);
        return stored;
    }

    private UploadedClassPathEntry uploadJar(URL place, String variant, JarUpload upload) throws IOException {
        return cached(ClassPathHashCache.fingerprint(place, variant), () -> {
            Path file = ClassPathResolver.file(place);
            if (file != null) {
                return upload.run(file);
            }
            // Only its class loader can read this entry, such as a library inside a Spring Boot jar.
            Path copy = JarContent.temporaryCopy(place);
            try {
                return upload.run(copy);
            } finally {
                Files.delete(copy);
            }
        });
    }

    private UploadedClassPathEntry cached(@Nullable Fingerprint fingerprint, Upload upload) throws IOException {
        UploadedClassPathEntry known = cache.find(fingerprint, hosts);
        if (known != null) {
            known.blobs().forEach(inputs::retain);
            return known;
        }
        UploadedClassPathEntry stored = upload.run();
        cache.put(fingerprint, stored);
        return stored;
    }

    private UploadedClassPathEntry upload(URL place, ClassPathSplitter split) throws IOException {
        var unsent = split.unsent();
        LOG.log(
                System.Logger.Level.DEBUG,
                () -> "In " + place + ", only trusted workers get " + split.trusted() + ", and none gets " + unsent);
        BlobReference open = inputs.storeRetained(describe(place), split::writeOpen);
        Encrypted encrypted = split.trusted().isEmpty() ? null : uploadTrusted(place, split);
        return new UploadedClassPathEntry(open, encrypted, WithheldNames.of(split.trusted()), WithheldNames.of(unsent));
    }

    /** Uploads the part for trusted workers, unless the hosts have it from a time when only other files differed. */
    private Encrypted uploadTrusted(URL place, ClassPathSplitter split) throws IOException {
        MessageDigest content = sha256();
        split.writeTrusted(new DigestOutputStream(OutputStream.nullOutputStream(), content));
        UploadedClassPathEntry known = cache.find(Fingerprint.ofContent(place, TRUSTED_PART, content.digest()), hosts);
        if (known != null && known.encrypted() != null) {
            inputs.retain(known.encrypted().blob());
            return known.encrypted();
        }
        Encrypted stored = encrypt(describe(place), out -> {
            content.reset(); // a file may have changed since it was hashed
            split.writeTrusted(new DigestOutputStream(out, content));
        });
        cache.put(Fingerprint.ofContent(place, TRUSTED_PART, content.digest()), UploadedClassPathEntry.of(stored));
        return stored;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available, although every JDK must provide it", e);
        }
    }

    private Encrypted encrypt(String what, JobInputStore.ContentWriter content) {
        ContentKey key = ContentKey.random();
        BlobReference blob = inputs.storeRetained(what, out -> {
            try (OutputStream encrypting = key.encrypting(out)) {
                content.to(encrypting);
            }
        });
        return new Encrypted(blob, key);
    }

    private static String describe(URL place) {
        return "the program's class path (" + place + ")";
    }
}
