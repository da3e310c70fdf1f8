// org.yaml:snakeyaml:2.7
import com.example.parity.Pool;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** SnakeYAML: reads and writes YAML. */
public class UseSnakeYaml {
    static final ThreadLocal<Yaml> YAML = ThreadLocal.withInitial(Yaml::new);

    static Object work() {
        Map<String, Object> read = YAML.get().load("a: 1\nb: [x, y]\nc: {d: 2.5}\n");
        return read + YAML.get().dump(read);
    }

    public static void main(String[] args) throws Exception {
        Yaml captured = new Yaml();
        Pool.library(
                UseSnakeYaml::work,
                () -> captured.load("[1, 2, 3]"),
                () -> new Yaml().compose(new java.io.StringReader("a: 1")),
                node -> node.getTag() + "" + node.getNodeId());
    }
}
