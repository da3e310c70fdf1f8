package org.gridspace.graph;

import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.CallSite;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of a lambda. Holds the lambda's implementation method and its captured values. The reader
 * recreates the lambda without help from the capturing class.
 */
final class LambdaForm extends StandIn {
    /** Lambda factories for each capturing class, keyed by everything except the captured values. */
    private static final ClassValue<Map<String, MethodHandle>> FACTORIES =
            new ClassCache<>(type -> new ConcurrentHashMap<>());

    private final Class<?> home;
    private final Class<?>[] faces;
    private final Class<?> owner;
    private final int kind;
    private final String name;
    private final String descriptor;
    private String instantiated;
    private final @Nullable Object[] captured;

    LambdaForm(SerializedLambda lambda, Class<?> type, String method) {
        faces = type.getInterfaces();
        kind = lambda.getImplMethodKind();
        name = method;
        descriptor = lambda.getImplMethodSignature();
        instantiated = lambda.getInstantiatedMethodType();
        captured = new @Nullable Object[lambda.getCapturedArgCount()];
        for (int i = 0; i < captured.length; i++) {
            captured[i] = lambda.getCapturedArg(i);
        }
        try {
            ClassLoader loader = type.getClassLoader();
            home = Class.forName(lambda.getCapturingClass().replace('/', '.'), false, loader);
            owner = Class.forName(lambda.getImplClass().replace('/', '.'), false, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e); // cannot happen: a lambda of these classes exists
        }
    }

    /** Returns whether the captured value at the given index is the receiver of the implementation method. */
    boolean isReceiver(int place) {
        return place == 0 && ObjectPathFormatter.isBound(kind);
    }

    /** Returns whether this is a method reference rather than a lambda with a body. */
    boolean isReference() {
        return !name.startsWith("lambda$");
    }

    String name() {
        return ObjectPathFormatter.lambda(home, owner, name);
    }

    /** Accepts only a lambda that the code of its class creates in the same way. */
    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        String found = allowed.findLambda(home, faces[0], owner, name + " " + descriptor, captured.length);
        boolean isMethod = kind >= MethodHandleInfo.REF_invokeVirtual && kind <= MethodHandleInfo.REF_invokeInterface;
        boolean hasMarkers = faces.length > 2 || faces.length == 2 && faces[1] != Serializable.class;
        if (found == null || !isMethod || hasMarkers && !allowed.isAccepted(home)) {
            throw new RefusedClassException(home, "declares a lambda that untrusted workers may not send");
        }
        instantiated = found;
    }

    @Override
    Object original() throws IOException {
        String key = String.join(" ", faces[0].getName(), owner.getName(), name, descriptor, instantiated);
        Map<String, MethodHandle> factories = FACTORIES.get(home);
        MethodHandle factory = factories.get(key);
        try {
            if (factory == null) {
                MethodHandle made = factory(); // all threads use the first one; see Singletons
                factory = Objects.requireNonNullElse(factories.putIfAbsent(key, made), made);
            }
            return (Object) factory.invokeExact(captured);
        } catch (Throwable e) {
            throw InvocationFailures.invalid("cannot recreate a lambda of " + home.getName(), e);
        }
    }

    private MethodHandle factory() throws ReflectiveOperationException, java.lang.invoke.LambdaConversionException {
        MethodHandles.Lookup lookup = lookup();
        MethodHandle code = code(lookup);
        Method single = LambdaInspector.functionalMethod(faces[0]);
        MethodType erased = MethodType.methodType(single.getReturnType(), single.getParameterTypes());
        MethodType factory =
                MethodType.methodType(faces[0], code.type().parameterList().subList(0, captured.length));
        List<Object> arguments = new ArrayList<>();
        arguments.add(erased);
        arguments.add(code);
        arguments.add(MethodType.fromMethodDescriptorString(instantiated, home.getClassLoader()));
        arguments.add(LambdaMetafactory.FLAG_SERIALIZABLE | LambdaMetafactory.FLAG_MARKERS);
        arguments.add(faces.length - 1);
        for (int i = 1; i < faces.length; i++) {
            arguments.add(faces[i]);
        }
        CallSite made = LambdaMetafactory.altMetafactory(lookup, single.getName(), factory, arguments.toArray());
        return RecordFactory.spreading(made.getTarget());
    }

    private MethodHandles.Lookup lookup() throws IllegalAccessException {
        boolean isNear =
                home.getModule() == LambdaForm.class.getModule(); // each class loader has its own unnamed module
        return MethodHandles.privateLookupIn(home, isNear ? MethodHandles.lookup() : UnsafeAccess.TrustedLookup.ALL);
    }

    private MethodHandle code(MethodHandles.Lookup lookup) throws ReflectiveOperationException {
        MethodType type = MethodType.fromMethodDescriptorString(descriptor, owner.getClassLoader());
        return Handle.find(lookup, kind, owner, name, type);
    }
}
