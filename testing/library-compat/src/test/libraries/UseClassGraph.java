// io.github.classgraph:classgraph:4.8.184
import com.example.parity.Pool;
import io.github.classgraph.ClassGraph;
import io.github.classgraph.ScanResult;

/** ClassGraph: scans the class path for classes. */
public class UseClassGraph {
    static final ClassGraph GRAPH = new ClassGraph().enableAllInfo().acceptClasses("UseClassGraph*");

    public interface Shape {}

    public static class Circle implements Shape {}

    public static class Square implements Shape {}

    static Object work() {
        try (ScanResult found = GRAPH.scan()) {
            return found.getClassesImplementing(Shape.class).getNames();
        }
    }

    public static void main(String[] args) throws Exception {
        ClassGraph captured = new ClassGraph().enableClassInfo().acceptClasses("UseClassGraph$Circle");
        Pool.library(
                UseClassGraph::work,
                () -> {
                    try (ScanResult found = captured.scan()) {
                        return found.getAllClasses().getNames();
                    }
                },
                () -> new ClassGraph().getModulePathInfo(),
                info -> info.patchModules);
    }
}
