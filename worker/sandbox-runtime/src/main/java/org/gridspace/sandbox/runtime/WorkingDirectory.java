package org.gridspace.sandbox.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * Changes the working directory of the sandbox process to the directory in which tasks run. The process cannot start
 * there, because its class archive refers to the jars by relative path, and starting without the archive takes 170 ms
 * longer. Java has no API to change the directory later, so this class generates and loads a native library of about
 * 400 bytes that only calls {@code chdir}.
 *
 * <p>If that is not possible, the working directory stays unchanged.
 */
final class WorkingDirectory {
    private static final int SEGMENTS = 64;
    private static final int SYMBOLS = 288;
    private static final int HASH = 312;
    private static final int CODE = 328;
    private static final int DYNAMIC = 352;
    private static final int NAME = 464;
    /**
     * The address of the library's second, writable mapping, which the dynamic loader needs because it writes to the
     * dynamic section. No page size is larger than this value.
     */
    private static final int WRITABLE_ADDRESS = 0x10000;

    private WorkingDirectory() {}

    /** Changes to the directory named by the {@link SandboxProcessSettings#DIRECTORY} property, if it is set. */
    static void enter() {
        String name = System.getProperty(SandboxProcessSettings.DIRECTORY);
        if (name == null) {
            return;
        }
        try {
            byte[] library = library(name, System.getProperty("os.arch"));
            if (library != null) {
                Path file = Path.of(System.getProperty("java.io.tmpdir"), "directory.so");
                Files.write(file, library);
                System.load(file.toString());
                Files.delete(file);
                updateCachedDirectory(name);
            }
        } catch (IOException | LinkageError | RuntimeException e) {
            System.clearProperty(SandboxProcessSettings.DIRECTORY); // Tasks must then use absolute file names.
        }
    }

    /** Updates the working directory that the JDK cached at startup. */
    private static void updateCachedDirectory(String name) throws IOException {
        if (!Files.isSameFile(Path.of("."), Path.of(name))) {
            return;
        }
        System.setProperty("user.dir", name);
        for (Field each : File.class.getDeclaredFields()) {
            if (each.getName().equalsIgnoreCase("fs")) {
                set(UnsafeFieldAccessor.constant(each), "userDir", name);
            }
        }
        set(FileSystems.getDefault(), "defaultDirectory", name.getBytes(UTF_8));
    }

    private static void set(@Nullable Object holder, String name, Object value) {
        if (holder == null) {
            return;
        }
        UnsafeFieldAccessor field = UnsafeFieldAccessor.of(holder.getClass(), name);
        if (field != null) {
            field.set(holder, value);
        }
    }

    /**
     * Returns an ELF shared library that changes the working directory when it is loaded, or null for an unsupported
     * CPU architecture.
     *
     * @param directory an absolute path
     */
    static byte @Nullable [] library(String directory, String architecture) {
        int[] code;
        int machine;
        int to = NAME - CODE;
        if (architecture.equals("amd64")) {
            machine = 62;
            // lea rdi, [name]; mov eax, 80; syscall; ret
            code = new int[] {0x48, 0x8d, 0x3d, to - 7, 0, 0, 0, 0xb8, 80, 0, 0, 0, 0x0f, 0x05, 0xc3};
        } else if (architecture.equals("aarch64")) {
            machine = 183;
            // adr x0, name; mov x8, 49; svc 0; ret
            int adr = 0x10000000 | to / 4 << 5;
            code = new int[] {
                adr, adr >> 8, adr >> 16, adr >> 24, 0x28, 0x06, 0x80, 0xd2, 0x01, 0, 0, 0xd4, 0xc0, 0x03, 0x5f, 0xd6
            };
        } else {
            return null;
        }
        byte[] name = directory.getBytes(UTF_8);
        int length = NAME + name.length + 1;
        ByteBuffer out = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        out.putInt(0x464c457f).put(new byte[] {2, 1, 1}); // 64-bit, little-endian
        out.position(16);
        out.putShort((short) 3).putShort((short) machine).putInt(1); // ET_DYN: a shared library
        out.putLong(0).putLong(SEGMENTS).putLong(0).putInt(0);
        out.putShort((short) 64).putShort((short) 56).putShort((short) 4).putShort((short) 64);
        out.position(SEGMENTS);
        segment(out, 1, 5, 0, 0, length); // readable and executable
        segment(out, 1, 6, 0, WRITABLE_ADDRESS, length); // the same bytes, writable
        segment(out, 2, 6, DYNAMIC, WRITABLE_ADDRESS + DYNAMIC, NAME - DYNAMIC);
        segment(out, 0x6474e551, 6, 0, 0, 0); // non-executable stack
        out.position(HASH);
        out.putInt(1).putInt(1); // only the null symbol
        out.position(CODE);
        for (int each : code) {
            out.put((byte) each);
        }
        out.position(DYNAMIC);
        out.putLong(4).putLong(HASH).putLong(5).putLong(SYMBOLS).putLong(6).putLong(SYMBOLS);
        out.putLong(10).putLong(1).putLong(11).putLong(24).putLong(12).putLong(CODE);
        out.position(NAME);
        return out.put(name).array();
    }

    private static void segment(ByteBuffer out, int type, int flags, int from, int to, int length) {
        out.putInt(type)
                .putInt(flags)
                .putLong(from)
                .putLong(to)
                .putLong(to)
                .putLong(length)
                .putLong(length);
        out.putLong(type == 1 ? WRITABLE_ADDRESS : 8);
    }
}
