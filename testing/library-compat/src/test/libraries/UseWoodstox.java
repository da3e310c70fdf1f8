// com.fasterxml.woodstox:woodstox-core:7.3.0
import com.ctc.wstx.stax.WstxEventFactory;
import com.ctc.wstx.stax.WstxInputFactory;
import com.ctc.wstx.stax.WstxOutputFactory;
import com.example.parity.Pool;
import java.io.StringReader;
import java.io.StringWriter;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;

/** Woodstox: reads and writes XML as a stream. */
public class UseWoodstox {
    static final XMLInputFactory INPUT = new WstxInputFactory();

    static Object work() throws XMLStreamException {
        StringWriter out = new StringWriter();
        XMLStreamWriter writer = new WstxOutputFactory().createXMLStreamWriter(out);
        writer.writeStartElement("a");
        writer.writeAttribute("b", "1 & 2");
        writer.writeEndElement();
        writer.close();
        XMLStreamReader reader = INPUT.createXMLStreamReader(new StringReader(out.toString()));
        reader.next();
        return out
                + reader.getAttributeValue(0)
                + XMLInputFactory.newInstance().getClass().getSimpleName();
    }

    public static void main(String[] args) throws Exception {
        WstxOutputFactory captured = new WstxOutputFactory();
        captured.setProperty(XMLOutputFactory.IS_REPAIRING_NAMESPACES, true);
        Pool.library(
                UseWoodstox::work,
                () -> captured.getProperty(XMLOutputFactory.IS_REPAIRING_NAMESPACES),
                () -> new WstxEventFactory().createCharacters("text"));
    }
}
