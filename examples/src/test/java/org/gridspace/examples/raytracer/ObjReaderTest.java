package org.gridspace.examples.raytracer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjReaderTest {
    private static final String SQUARE = "v 0 0 0\nv 1 0 0\nv 1 1 0\nv 0 1 0\n";

    private static ObjMesh read(String text) throws IOException {
        return ObjReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void read_polygon_isCutIntoTriangles() throws Exception {
        assertThat(read(SQUARE + "f 1 2 3 4").corners()).containsExactly(0, 1, 2, 0, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"f 1 2 3", "f 1/1 2/2 3/3", "f 1//1 2//1 3//1", "f 1/5/1 2/6/1 3/7/1", "f -4 -3 -2", "F 1 2 3"})
    void read_anyFormOfCorners_givesTheVertices(String face) throws Exception {
        assertThat(read(SQUARE + "vn 0 0 1\n" + face).corners()).containsExactly(0, 1, 2);
    }

    @Test
    void read_normals_belongToTheirCorners() throws Exception {
        ObjMesh mesh = read(SQUARE + "vn 0 0 1\nvn 1 0 0\nf 1//2 2//-2 3");

        assertThat(mesh.cornerNormals()).containsExactly(1, 0, -1);
    }

    @Test
    void read_whatItDoesNotKnow_isSkipped() throws Exception {
        String text = "# comment\nmtllib a.mtl\no thing\r\n\ng part\nusemtl red\ns off\nvt 0 0\nl 1 2\n"
                + "v 0 0 0 1.0\nv 1 0 0 0.5 0.5 0.5 # coloured\n  v 1 1 0\nf 1 2 \\\n 3\n";

        assertThat(read(text).positions()).containsExactly(0, 0, 0, 1, 0, 0, 1, 1, 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "v 1 2              | line 5: a vertex requires three coordinates",
                "v 1 x 2            | line 5: \"\"x\"\" is not a valid coordinate",
                "v 1 NaN 2          | line 5: \"\"NaN\"\" is not a valid coordinate",
                "f 1 2              | line 5: a face requires at least three vertices, but this face has 2",
                "f 1 2 5            | line 5: vertex 5 does not exist (4 defined so far)",
                "f 0 1 2            | line 5: vertex 0 does not exist (4 defined so far)",
                "f -5 1 2           | line 5: vertex -5 does not exist (4 defined so far)",
                "f 1 2 three        | line 5: \"\"three\"\" is not a valid vertex index",
                "f 1/1/1/1 2 3      | line 5: \"\"1/1/1/1\"\" is not a valid face vertex",
                "# nothing          | the file contains no faces to render, only vertices",
                "l 1 2 3            | the file contains no faces to render, only lines",
                "p 1 2              | the file contains no faces to render, only points"
            })
    void read_mistake_isReportedWithItsLine(String line, String message) {
        assertThatThrownBy(() -> read(SQUARE + line))
                .isInstanceOf(ObjFormatException.class)
                .hasMessage(message.replace("\"\"", "\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "vn nan nan nan\n", "vn 1e99 0 0\n", "vn 1 2\n", "vn 0 0 0\n", "vn -1.#IND 0 0\n"})
    void read_normalThatIsNone_isComputed(String normal) throws Exception {
        Mesh mesh = Mesh.of(read(SQUARE + normal + "f 1//1 2//1 3//1 4//1"));

        for (int i = 0; i < mesh.normals().length; i += 3) {
            assertThat(Arrays.copyOfRange(mesh.normals(), i, i + 3)).containsExactly(0, 0, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void read_encodingsAndLineEnds_makeNoDifference(String charset) throws Exception {
        for (String mark : charset.equals("UTF-8") ? new String[] {"\uFEFF", ""} : new String[] {"\uFEFF"}) {
            for (String end : new String[] {"\n", "\r\n", "\r"}) {
                String text = mark + (SQUARE + "f 1 2 3 4\n").replace("\n", end);

                ObjMesh mesh = ObjReader.read(new ByteArrayInputStream(text.getBytes(Charset.forName(charset))));

                assertThat(mesh.positions()).containsExactly(0, 0, 0, 1, 0, 0, 1, 1, 0, 0, 1, 0);
                assertThat(mesh.triangles()).isEqualTo(2);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# from C:\\models\\\nf 1 2 3 4",
                "mtllib ..\\textures\\\nf 1 2 3 4",
                "f 1 2 \\ \n 3 4",
                "f 1 2 \\ # the rest\n 3 \\\r\n4",
                "f 1 2 3 4 # C:\\\nv 9 9 9",
                "f 1 2 3 4 \\"
            })
    void read_backslash_joinsLinesOfGeometryOnly(String text) throws Exception {
        assertThat(read(SQUARE + text).corners()).containsExactly(0, 1, 2, 0, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({
        "'', the file is empty",
        "'solid cube\nfacet normal 0 0 1', 'expected a Wavefront OBJ file, but found an STL file'",
        "'<!DOCTYPE html>', 'expected a Wavefront OBJ file, but found XML or a web page'",
        "'PK\u0003\u0004', 'expected a Wavefront OBJ file, but found a ZIP archive; unpack it first'",
        "'v 1 2 3\0\0\0', 'expected a Wavefront OBJ file, but found binary data; if it is text, save it as UTF-8'",
        "'Dear Sir', the file contains no vertices or faces; check that it is a Wavefront OBJ file"
    })
    void read_otherKindsOfFiles_areToldByName(String text, String message) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(ObjFormatException.class)
                .hasMessage(message);
    }

    @Test
    void read_mapCoordinates_keepTheShape() throws Exception {
        Mesh expected = Mesh.of(read("v 0 0 0\nv 2 0 0\nv 2 0.18 0\nv 0 0.18 0.28\nf 1 2 3 4"));

        Mesh mesh = Mesh.of(read("v 513420.37 245 -5402876.12\nv 513422.37 245 -5402876.12\n"
                + "v 513422.37 245.18 -5402876.12\nv 513420.37 245.18 -5402875.84\nf 1 2 3 4"));

        for (int i = 0; i < expected.positions().length; i++) {
            assertThat(mesh.positions()[i]).isCloseTo(expected.positions()[i], within(1e-6f));
        }
    }

    @Test
    void read_moreTrianglesThanAllowed_isRefusedAtOnce() {
        String face = "f" + " 1 2 3 4".repeat(ObjReader.MAX_TRIANGLES / 4 + 1);

        assertThatThrownBy(() -> read(SQUARE + face))
                .isInstanceOf(ObjFormatException.class)
                .hasMessage("line 5: the file exceeds the limit of 1000000 triangles");
    }

    @Test
    void read_teapot_isWhole() throws Exception {
        ObjMesh mesh = ObjReader.read(new ByteArrayInputStream(RayTracer.teapot()));

        assertThat(mesh.triangles()).isEqualTo(992);
        assertThat(mesh.positions()).hasSize(3 * 529);
    }
}
