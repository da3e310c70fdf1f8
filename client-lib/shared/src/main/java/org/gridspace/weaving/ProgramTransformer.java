package org.gridspace.weaving;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/** What the agent does to the program's classes. By itself, since a program that is a module may have no {@code java.instrument}. Thread-safe. */
final class ProgramTransformer implements ClassFileTransformer {
    /** Weaving a class of the library that the weaver itself uses would load that class a second time. */
    private static final String OWN_ASM = ClassReader.class.getPackageName().replace('.', '/') + "/";

    private final MasterWeaver weaver = new MasterWeaver();

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] classFile) {
        if (loader == null || name == null) {
            return null;
        }
        boolean isOthers =
                loader == ClassLoader.getPlatformClassLoader() || GridClasses.has(name) || name.startsWith(OWN_ASM);
        return isOthers ? null : weaver.weave(loader, classFile, redefined);
    }
}
