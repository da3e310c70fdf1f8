package org.gridspace.weaving;

import java.util.List;
import org.objectweb.asm.ClassReader;

/**
 * Whether a class has to do with shared objects, told from its constants alone.
 *
 * @param isShared it's a shared class itself
 * @param namesShared it's one, or uses fields of one
 * @param mentionsShared it names a shared class in whatever way
 * @param mayMeetShared it may enter their monitors, wait for them in a loop, or look at their fields by reflection
 * @param isWoven it's woven already
 */
record Concern(boolean isShared, boolean namesShared, boolean mentionsShared, boolean mayMeetShared, boolean isWoven) {
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final byte MONITORENTER = (byte) 0xc2;

    static Concern of(ClassReader reader, byte[] classFile, Ancestry ancestry) {
        char[] buffer = new char[reader.getMaxStringLength()];
        boolean isShared = ancestry.isShared(reader.getClassName());
        boolean namesShared = isShared;
        boolean mentionsShared = isShared;
        boolean callsMonitors = false;
        boolean reflects = false;
        boolean isWoven = List.of(reader.getInterfaces()).contains(SharedClassWeaver.WOVEN);
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            int tag = offset == 0 ? 0 : reader.readByte(offset - 1);
            if (tag == CLASS) {
                String named = reader.readUTF8(offset, buffer);
                isWoven |= SharedMemoryCalls.OWNER.equals(named);
                mentionsShared = mentionsShared || ancestry.isShared(named);
            } else if (tag == FIELD) {
                namesShared = namesShared || ancestry.isShared(reader.readClass(offset, buffer));
            } else if (tag == METHOD) {
                String owner = reader.readClass(offset, buffer);
                int type = reader.getItem(reader.readUnsignedShort(offset + 2));
                String name = reader.readUTF8(type, buffer);
                callsMonitors |= SharedMemoryCalls.isMonitors(name, reader.readUTF8(type + 2, buffer))
                        || SharedMemoryCalls.isOfAny(owner, name)
                        || SpinLoops.isSpinWait(owner, name);
                reflects |= Reflection.classArgument(owner, name) >= 0;
            }
        }
        return new Concern(
                isShared,
                namesShared,
                mentionsShared || namesShared,
                callsMonitors || reflects || hasMonitors(classFile),
                isWoven);
    }

    /** Also true if the byte that enters a monitor stands for something else: its code will tell. */
    private static boolean hasMonitors(byte[] classFile) {
        for (byte each : classFile) {
            if (each == MONITORENTER) {
                return true;
            }
        }
        return false;
    }
}
