// nz.ac.waikato.cms.weka:weka-stable:3.8.6
import com.example.parity.Pool;
import java.util.ArrayList;
import java.util.List;
import weka.classifiers.trees.J48;
import weka.core.Attribute;
import weka.core.DenseInstance;
import weka.core.Instance;
import weka.core.Instances;
import weka.core.Utils;

/** Weka: trains a decision tree. */
public class UseWeka {
    static final Attribute SIZE = new Attribute("size");

    static Instances examples() {
        Instances examples = new Instances(
                "things", new ArrayList<>(List.of(SIZE, new Attribute("kind", List.of("small", "large")))), 20);
        examples.setClassIndex(1);
        for (int i = 0; i < 20; i++) examples.add(new DenseInstance(1, new double[] {i, i < 10 ? 0 : 1}));
        return examples;
    }

    static J48 train() throws Exception {
        J48 tree = new J48();
        tree.buildClassifier(examples());
        return tree;
    }

    static Object work() throws Exception {
        J48 tree = train();
        Instance unknown = new DenseInstance(1, new double[] {15, Utils.missingValue()});
        unknown.setDataset(examples());
        return tree.classifyInstance(unknown) + " " + tree;
    }

    public static void main(String[] args) throws Exception {
        Instances captured = examples();
        Pool.library(UseWeka::work, () -> captured.meanOrMode(0), UseWeka::train);
    }
}
