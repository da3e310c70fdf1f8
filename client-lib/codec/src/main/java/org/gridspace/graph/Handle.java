package org.gridspace.graph;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/** Serialized in place of a direct method handle. Identifies the handle's method, constructor or field by name. */
final class Handle extends StandIn {
    private final int kind;
    private final Class<?> owner;
    private final String name;
    private final MethodType type;
    private final boolean takesMany;

    private Handle(MethodHandleInfo info, boolean takesMany) {
        this.kind = info.getReferenceKind();
        this.owner = info.getDeclaringClass();
        this.name = info.getName();
        this.type = info.getMethodType();
        this.takesMany = takesMany;
    }

    /** Returns a stand-in for the handle, or null if the handle is composed of other handles. */
    static @Nullable Handle of(MethodHandle handle) {
        try {
            return new Handle(UnsafeAccess.TrustedLookup.ALL.revealDirect(handle), handle.isVarargsCollector());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        requireAccepted(allowed, MethodHandle.class);
    }

    @Override
    Object original() throws IOException {
        try {
            MethodHandle found = find(UnsafeAccess.TrustedLookup.ALL, kind, owner, name, type);
            return takesMany ? found : found.asFixedArity();
        } catch (ReflectiveOperationException e) {
            throw InvocationFailures.invalid("cannot create a method handle for " + name + " of " + owner.getName(), e);
        }
    }

    /** Looks up a handle for the class member with the given reference kind, name and type. */
    static MethodHandle find(MethodHandles.Lookup lookup, int kind, Class<?> owner, String name, MethodType type)
            throws ReflectiveOperationException {
        return switch (kind) {
            case MethodHandleInfo.REF_getField -> lookup.findGetter(owner, name, type.returnType());
            case MethodHandleInfo.REF_getStatic -> lookup.findStaticGetter(owner, name, type.returnType());
            case MethodHandleInfo.REF_putField -> lookup.findSetter(owner, name, type.parameterType(0));
            case MethodHandleInfo.REF_putStatic -> lookup.findStaticSetter(owner, name, type.parameterType(0));
            case MethodHandleInfo.REF_invokeStatic -> lookup.findStatic(owner, name, type);
            case MethodHandleInfo.REF_newInvokeSpecial ->
                lookup.findConstructor(owner, type.changeReturnType(void.class));
            case MethodHandleInfo.REF_invokeSpecial -> lookup.findSpecial(owner, name, type, lookup.lookupClass());
            default -> lookup.findVirtual(owner, name, type);
        };
    }
}
