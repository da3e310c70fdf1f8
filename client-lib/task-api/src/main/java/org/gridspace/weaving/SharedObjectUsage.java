package org.gridspace.weaving;

import java.util.List;
import org.objectweb.asm.ClassReader;

/**
 * Describes how a class uses shared objects, judged from its constant pool without analyzing its code.
 *
 * @param isShared whether the class is a shared class
 * @param usesSharedFields whether the class is a shared class or accesses the fields of one
 * @param mentionsShared whether the class refers to a shared class in any way
 * @param mayAccessShared whether the class may enter monitors of shared objects, spin-wait on them, or access their
 *     fields by reflection
 * @param isWoven whether the class is already woven
 */
record SharedObjectUsage(
        boolean isShared, boolean usesSharedFields, boolean mentionsShared, boolean mayAccessShared, boolean isWoven) {
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final byte MONITORENTER = (byte) 0xc2;

    static SharedObjectUsage of(ClassReader reader, byte[] classFile, ClassHierarchy hierarchy) {
        char[] buffer = new char[reader.getMaxStringLength()];
        boolean isShared = hierarchy.isShared(reader.getClassName());
        boolean usesSharedFields = isShared;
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
                mentionsShared = mentionsShared || hierarchy.isShared(named);
            } else if (tag == FIELD) {
                usesSharedFields = usesSharedFields || hierarchy.isShared(reader.readClass(offset, buffer));
            } else if (tag == METHOD) {
                String owner = reader.readClass(offset, buffer);
                int type = reader.getItem(reader.readUnsignedShort(offset + 2));
                String name = reader.readUTF8(type, buffer);
                callsMonitors |= SharedMemoryCalls.isMonitorMethod(name, reader.readUTF8(type + 2, buffer))
                        || SharedMemoryCalls.isReplacedStaticMethod(owner, name)
                        || SpinLoopWeaver.isSpinWait(owner, name);
                reflects |= ReflectiveFieldAccess.classArgument(owner, name) >= 0;
            }
        }
        return new SharedObjectUsage(
                isShared,
                usesSharedFields,
                mentionsShared || usesSharedFields,
                callsMonitors || reflects || hasMonitors(classFile),
                isWoven);
    }

    /**
     * Returns whether the class file contains the {@code monitorenter} opcode byte. False positives are resolved later,
     * when the code is analyzed.
     */
    private static boolean hasMonitors(byte[] classFile) {
        for (byte each : classFile) {
            if (each == MONITORENTER) {
                return true;
            }
        }
        return false;
    }
}
