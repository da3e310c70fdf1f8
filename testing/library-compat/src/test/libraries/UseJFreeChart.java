// org.jfree:jfreechart:1.5.6
import com.example.parity.Pool;
import java.util.Arrays;
import org.jfree.chart.ChartFactory;
import org.jfree.data.category.DefaultCategoryDataset;
import org.jfree.data.xy.XYSeries;

/** JFreeChart: draws a chart with text. */
public class UseJFreeChart {
    static final DefaultCategoryDataset SALES = new DefaultCategoryDataset();

    static {
        SALES.addValue(5, "tea", "May");
    }

    static Object work() {
        java.awt.image.BufferedImage image =
                ChartFactory.createBarChart("Sales", "month", "tons", SALES).createBufferedImage(200, 100);
        return image.getWidth() + "x" + image.getHeight() + " "
                + Arrays.hashCode(image.getRGB(0, 0, 200, 100, null, 0, 200));
    }

    public static void main(String[] args) throws Exception {
        XYSeries captured = new XYSeries("a");
        captured.add(1, 2);
        Pool.library(
                UseJFreeChart::work,
                () -> captured.getY(0),
                () -> {
                    DefaultCategoryDataset made = new DefaultCategoryDataset();
                    made.addValue(3, "a", "b");
                    return made;
                },
                made -> made.getValue("a", "b"));
    }
}
