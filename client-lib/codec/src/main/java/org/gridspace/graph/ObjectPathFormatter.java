package org.gridspace.graph;

import java.lang.invoke.MethodHandleInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the error message that tells the user where in a graph a rejected object is. Stateless. */
final class ObjectPathFormatter {
    private ObjectPathFormatter() {}

    /** @param path the objects from the root to the holder of the rejected object */
    static String describe(Collection<PendingObject> path, UnsendableObjectException refusal) {
        List<PendingObject> parts = List.copyOf(path);
        String refused = name(refusal.refused());
        int last = parts.size() - 1;
        while (last >= 0 && isImplementationDetail(parts.get(last))) {
            last--;
        }
        if (last < 0) {
            String inside = parts.isEmpty() ? "" : name(parts.get(0).object) + " contains ";
            return inside + refused + (inside.isEmpty() ? "" : ", which") + " cannot be used in another process: "
                    + refusal.getMessage();
        }
        boolean isDirect = last == parts.size() - 1;
        Object held = isDirect ? refusal.refused() : parts.get(last + 1).object;
        return holder(parts, last) + " " + name(held) + (isDirect ? "" : " that contains " + refused)
                + ", which cannot be used in another process: "
                + refusal.getMessage() + pathText(parts, last);
    }

    /** Returns whether the fields of the object are implementation details that would not help the user. */
    private static boolean isImplementationDetail(PendingObject part) {
        Object object = part.object;
        boolean isPlain = object instanceof Object[]
                || object instanceof Map
                || object instanceof Collection
                || object instanceof LambdaForm
                || part.layout.type().getName().equals("java.util.CollSer");
        return !isPlain && (part.layout.type().getClassLoader() == null || object instanceof StandIn);
    }

    private static String name(Object object) {
        return LambdaInspector.isLambda(object.getClass())
                ? "a lambda of "
                        + LambdaInspector.capturingClass(object.getClass()).getName()
                : "a " + object.getClass().getName();
    }

    private static String holder(List<PendingObject> parts, int at) {
        PendingObject part = parts.get(at);
        int place = part.next - 1;
        LambdaForm lambda = at == 0 ? null : lambda(parts.get(at - 1));
        if (lambda != null) {
            String which = lambda.isReceiver(place)
                    ? lambda.isReference() ? "the receiver of " : "`this`, captured by "
                    : "captured argument " + (place + 1) + " of ";
            return which + lambda.name() + (which.startsWith("`") ? ", is" : " is");
        } else if (part.object instanceof Object[]) {
            return "element " + place + " of an array is";
        } else if (part.object instanceof Map) {
            return "a " + part.layout.type().getName() + " contains";
        } else if (part.layout.references().length <= place || part.layout.kind() == SerializationKind.CUSTOM) {
            return "a " + part.layout.type().getName() + " contains";
        }
        return field(part.layout.references()[place]);
    }

    private static String field(SerializedField slot) {
        String owner = slot.owner().getName();
        if (slot.name().startsWith("this$")) {
            return "the enclosing instance of " + owner + " is";
        } else if (slot.name().startsWith("val$")) {
            return "variable `" + slot.name().substring(4) + "`, captured by " + owner + ", is";
        }
        return "field `" + slot.name() + "` of " + owner + " holds";
    }

    private static @Nullable LambdaForm lambda(PendingObject part) {
        return part.object instanceof LambdaForm form ? form : null;
    }

    /** Returns the path from the root in parentheses, or an empty string if it has fewer than two steps. */
    private static String pathText(List<PendingObject> parts, int last) {
        StringBuilder pathText = new StringBuilder();
        int steps = 0;
        for (int i = 0; i <= last; i++) {
            String step = step(parts, i);
            steps += step.isEmpty() ? 0 : 1;
            pathText.append(step);
        }
        return steps > 1 ? " (" + pathText.substring(pathText.charAt(0) == '.' ? 1 : 0) + ")" : "";
    }

    private static String step(List<PendingObject> parts, int at) {
        PendingObject part = parts.get(at);
        int place = part.next - 1;
        if (part.object instanceof StandIn || part.layout.type().getName().equals("java.util.CollSer")) {
            return "";
        } else if (at > 0 && parts.get(at - 1).object instanceof LambdaForm lambda) {
            return lambda.isReceiver(place) ? ".this" : ".argument" + (place + 1);
        } else if (at == 0 && part.object instanceof Object[]) {
            return ""; // the root array only bundles the task with its accompanying objects
        } else if (part.object instanceof Map<?, ?> map) {
            return "[" + key(map, part.references[place]) + "]";
        } else if (part.object instanceof Object[] || part.layout.kind() == SerializationKind.CUSTOM) {
            return "[" + place + "]";
        }
        return "." + part.layout.references()[place].name();
    }

    private static String key(Map<?, ?> map, @Nullable Object value) {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object key = entry.getKey();
            if (entry.getValue() == value && (key instanceof String || key instanceof Number)) {
                return key.toString();
            }
        }
        return "…";
    }

    /** Returns a readable name for a lambda, given its implementation method. */
    static String lambda(Class<?> home, Class<?> owner, String method) {
        String[] words = method.split("\\$"); // lambda$enclosingMethod$number
        if (!words[0].equals("lambda")) {
            return "the method reference " + owner.getName() + "::" + method;
        }
        return "the lambda in " + home.getName() + (words.length > 2 ? "." + words[1] : "");
    }

    static boolean isBound(int kind) {
        return kind != MethodHandleInfo.REF_invokeStatic && kind != MethodHandleInfo.REF_newInvokeSpecial;
    }
}
