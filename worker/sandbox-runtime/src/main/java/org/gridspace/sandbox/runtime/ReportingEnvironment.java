package org.gridspace.sandbox.runtime;

import java.lang.StackWalker.StackFrame;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a sandbox process, behind {@link System#getenv}. It has the variables that the job sends, and
 * reports when the program's own code looks up one of the program's other variables. Thread-safe.
 */
final class ReportingEnvironment extends AbstractMap<String, String> {
    /** The packages of the frames that may lie between a lookup and the code that wants the value. */
    private static final Set<String> INTERMEDIARIES =
            Set.of("java.lang", "java.security", "java.util", "java.util.stream", "org.gridspace.sandbox.runtime");

    private final Map<String, String> variables;
    private final WithheldNames withheld;
    private final JobClassLoader loader;

    private ReportingEnvironment(Map<String, String> variables, WithheldNames withheld, JobClassLoader loader) {
        this.variables = variables;
        this.withheld = withheld;
        this.loader = loader;
    }

    /** Applies what a job's jar says about the program's environment. */
    @SuppressWarnings("unchecked")
    static void install(JobJar code, JobClassLoader loader) {
        byte[] file = code.entry(ProgramEnvironment.VARIABLES_FILE);
        if (file == null) {
            return;
        }
        Map<String, String> sent = ProgramEnvironment.read(file);
        String others = sent.remove(ProgramEnvironment.OTHER_VARIABLES);
        Map<String, String> view = System.getenv();
        UnsafeFieldAccessor field = UnsafeFieldAccessor.of(view.getClass(), "m");
        if (field != null && field.get(view) instanceof Map<?, ?> behind) {
            var variables = (Map<String, String>) behind;
            variables.putAll(sent);
            field.set(
                    view,
                    new ReportingEnvironment(variables, WithheldNames.parse(others == null ? "" : others), loader));
        }
        for (Map.Entry<String, String> each : sent.entrySet()) {
            if (!each.getValue().equals(System.getenv(each.getKey()))) {
                loader.warnings().accept(ProgramEnvironment.NOT_APPLIED + "environment variable " + each.getKey());
            }
        }
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return variables.entrySet();
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public @Nullable String get(Object key) {
        String value = variables.get(key);
        if (value == null && key instanceof String name && withheld.contains(name) && this.isCalledByProgram()) {
            loader.withheld().variableRequested(name);
        }
        return value;
    }

    /** Libraries and the JDK look up many variables that make no difference. */
    private boolean isCalledByProgram() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.<Class<?>>map(StackFrame::getDeclaringClass)
                        .filter(caller -> !INTERMEDIARIES.contains(caller.getPackageName()))
                        .findFirst())
                .filter(caller ->
                        caller.getClassLoader() == loader && loader.guard().isOfProgram(caller))
                .isPresent();
    }
}
