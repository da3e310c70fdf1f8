package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gridspace.travel.TaskDataKey.KEY_BYTES;
import static org.gridspace.travel.TaskDataKey.NAMED_OBJECT;
import static org.gridspace.travel.TaskDataKey.QUORUM_FILE;
import static org.gridspace.travel.TaskDataKey.SHARED_OBJECT;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.security.Permissions;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.junit.jupiter.api.Test;

class TaskDataGuardTest {
    private static TaskDataGuard guard(byte[] keys, String file) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(TaskCodeClasses.FILE));
            zip.putNextEntry(new ZipEntry(file));
        }
        byte[] jar = bytes.toByteArray();
        var domain = new ProtectionDomain(null, new Permissions());
        var parent = new TaskApiClassLoader(new JobSpaceProvider(null));
        return new JobClassLoader(JobJar.unpack(JobJar.hexOfSha256(jar), jar), new URL[0], domain, parent, keys)
                .guard();
    }

    private static TaskDataGuard trusted(int job, int owner) throws IOException {
        byte[] keys = new byte[2 * KEY_BYTES];
        Arrays.fill(keys, 0, KEY_BYTES, (byte) job);
        Arrays.fill(keys, KEY_BYTES, keys.length, (byte) owner);
        return guard(keys, "other");
    }

    private static byte[] url(TaskDataGuard writer, String purpose) throws IOException {
        Object url = URI.create("file:/marker").toURL();
        return writer.seal(SharedValueSerializer.write(url), url, purpose, 0);
    }

    @Test
    void namedValue_isTrustedInAllJobsOfItsOwnerOnly() throws Exception {
        byte[] stored = url(trusted(1, 7), NAMED_OBJECT);

        assertThat(trusted(2, 7).open(stored, SHARED_OBJECT, 0)).hasToString("file:/marker");
        assertThatThrownBy(() -> trusted(2, 8).open(stored, SHARED_OBJECT, 0))
                .isInstanceOf(UntrustedDataException.class);
    }

    @Test
    void open_trustedValueWithManySharedReferences_isNotRefused() throws Exception {
        List<Integer> row = new ArrayList<>(Collections.nCopies(5_000, 1));
        List<List<Integer>> table = new ArrayList<>(Collections.nCopies(5_000, row));
        TaskDataGuard guard = trusted(1, 7);
        byte[] stored = guard.seal(SharedValueSerializer.write(table), table, SHARED_OBJECT, 0);

        assertThat(((List<?>) guard.open(stored, SHARED_OBJECT, 0)).size()).isEqualTo(5_000);
        assertThatThrownBy(() -> trusted(2, 7).open(stored, SHARED_OBJECT, 0)).hasStackTraceContaining("hash codes");
    }

    @Test
    void untrustedWorker_readsSharedStateInFull_exceptUnderAQuorum() throws Exception {
        byte[] stored = url(trusted(1, 7), SHARED_OBJECT);

        assertThat(guard(null, "other").open(stored, SHARED_OBJECT, 0)).hasToString("file:/marker");
        assertThatThrownBy(() -> guard(null, QUORUM_FILE).open(stored, SHARED_OBJECT, 0))
                .isInstanceOf(UntrustedDataException.class);
    }
}
