// org.json:json:20250517
import com.example.parity.Pool;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.json.JSONArray;
import org.json.JSONObject;
import org.json.XML;

/** JSON-java: reads and writes JSON. */
public class UseOrgJson {
    static final JSONObject SHOP = new JSONObject("{\"items\": [{\"name\": \"tea\"}]}");

    static Object work() {
        return SHOP.query("/items/0/name")
                + new JSONObject(new TreeMap<>(Map.of("a", List.of(1, 2)))).toString()
                + XML.toJSONObject("<a><b>1</b></a>");
    }

    public static void main(String[] args) throws Exception {
        JSONArray captured = new JSONArray("[1, 2.5, null]");
        Pool.library(UseOrgJson::work, () -> captured.getDouble(1), () -> new JSONObject().put("k", JSONObject.NULL));
    }
}
