package org.gridspace.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.gridspace.grid.Grid;
import org.gridspace.river.codebase.AnnotatingClassProvider;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Checks the artifacts and versions that {@code gridspace-bom} declares. */
class BillOfMaterialsTest {
    @Test
    void bom_always_listsWhatProgramsUseInItsOwnVersion() throws Exception {
        Element bom = pom(SourceCheckout.file("client-lib/bom"));
        List<Element> listed = elements(bom.getElementsByTagName("dependency")).toList();

        assertThat(listed)
                .extracting(each -> text(each, "artifactId"))
                .containsExactlyInAnyOrder(
                        artifactOf(Grid.class),
                        artifactOf(LocalGrid.class),
                        artifactOf(AnnotatingClassProvider.class),
                        text(pom(SourceCheckout.file("space-server/server")), "artifactId"),
                        text(pom(SourceCheckout.file("app/spring")), "artifactId"),
                        text(pom(SourceCheckout.file("space-server/web-ui")), "artifactId"));
        assertThat(listed).extracting(each -> text(each, "version")).containsOnly("${project.version}");
    }

    /** Returns the artifact ID of the module that contains the class, either in a jar or in a directory. */
    private static String artifactOf(Class<?> type) throws Exception {
        Path folder =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        while (!Files.exists(folder.resolve("pom.xml"))) {
            folder = folder.getParent();
        }
        return text(pom(folder), "artifactId");
    }

    private static Element pom(Path module) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(module.resolve("pom.xml").toFile())
                .getDocumentElement();
    }

    private static String text(Element parent, String name) {
        return elements(parent.getChildNodes())
                .filter(child -> child.getTagName().equals(name))
                .findFirst()
                .orElseThrow()
                .getTextContent();
    }

    private static Stream<Element> elements(NodeList nodes) {
        return IntStream.range(0, nodes.getLength())
                .mapToObj(nodes::item)
                .filter(Element.class::isInstance)
                .map(Element.class::cast);
    }
}
