package org.gridspace.weaving;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * The class file transformer with which the Java agent ({@link Agent}) rewrites a program's classes. It is a separate
 * class because a modular program may run without the {@code java.instrument} module. Thread-safe.
 */
final class ProgramTransformer implements ClassFileTransformer {
    /**
     * The package of ASM, which is excluded because weaving a class that the weaver itself uses would load it twice.
     */
    private static final String OWN_ASM = ClassReader.class.getPackageName().replace('.', '/') + "/";

    private final LoadTimeWeaver weaver = new LoadTimeWeaver();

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
        boolean isExcluded = loader == ClassLoader.getPlatformClassLoader()
                || GridspaceClassDetector.has(name)
                || name.startsWith(OWN_ASM);
        return isExcluded ? null : weaver.weave(loader, classFile, redefined);
    }
}
