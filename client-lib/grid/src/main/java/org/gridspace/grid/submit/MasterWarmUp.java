package org.gridspace.grid.submit;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.util.UUID;
import javax.crypto.Mac;
import org.gridspace.annotation.Internal;
import org.gridspace.code.ProgramJvm;
import org.gridspace.code.TaskPacker;
import org.gridspace.codec.EntryCodec;
import org.gridspace.common.DaemonThreads;
import org.gridspace.job.QueuedTaskEntry;

/**
 * Loads the code that a program's first task needs while the program is still waiting for its space. A program's JVM
 * usually has no class data sharing archive for that code, so loading classes takes most of the time to its first
 * result. The warm-up has no other effect, and uses none of the program's classes. Stateless.
 */
@Internal
public final class MasterWarmUp {
    private MasterWarmUp() {}

    /** Starts the warm-up on a thread of its own. */
    public static void start() {
        DaemonThreads.start("gridspace-warm-up", MasterWarmUp::run);
    }

    private static void run() {
        try {
            Mac.getInstance("HmacSHA256");
            new EntryCodec().pack(QueuedTaskEntry.template(new UUID(0, 0), 0));
            TaskPacker.warmUp();
            ProgramJvm.files(ClassLoader.getSystemClassLoader());
        } catch (IOException | GeneralSecurityException | RuntimeException | LinkageError e) {
            System.getLogger(MasterWarmUp.class.getName())
                    .log(Level.DEBUG, "The warm-up failed; classes are loaded when they are needed", e);
        }
    }
}
