package org.gridspace.grid.upload;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Guesses the kind of a resource's content from the resource's path. Stateless. */
final class ResourceNameClassifier {
    /** Formats that hold data, text, templates or code, and are not used for configuration. */
    private static final Set<String> DATA_TYPES = words("""
            txt text md rst adoc tex csv tsv tab jsonl ndjson geojson arff libsvm dat data bin raw idx dic dict aff lst \
            list words vocab fa fasta fastq fna faa gb vcf pdb mol sdf smi tsp mtx mps lp dot gml graphml gpx kml \
            wkt pgn fen rle parquet avro arrow orc npy npz mat h5 hdf5 nc fits shp shx dbf prj xls xlsx pdf \
            onnx pb pt tflite safetensors gguf model weights vec pmml \
            html htm xhtml css js mjs ftl ftlh vm mustache hbs peb jte st stg tpl tmpl template xsl xslt \
            graphql graphqls g4 sql py rb lua groovy clj cljc r pl drl wasm glsl vert frag cl cu ptx \
            factories imports handlers schemas kotlin_module kotlin_builtins tasty""");

    /** Formats of media, native code and schemas, for which a name such as {@code key.png} is harmless. */
    private static final Set<String> MEDIA_TYPES = words("""
            png jpg jpeg gif bmp tif tiff webp ico svg ppm pgm pbm hdr exr icc obj mtl stl ply gltf glb \
            wav mp3 ogg flac aiff au mid midi mp4 webm ttf otf ttc woff woff2 afm so dll dylib jnilib \
            xsd dtd wsdl proto avsc""");

    private static final Set<String> CONFIGURATION_TYPES =
            words("properties props yml yaml conf config cfg ini toml hocon edn json json5 xml");

    private static final Set<String> ARCHIVE_TYPES = words("jar war zip");

    private static final Pattern CREDENTIAL = Pattern.compile("passw(or)?d|passphrase|secret|credential|api.?key");

    private static final Set<String> CREDENTIAL_WORDS = words("""
            key keys keystore truststore token tokens pass pw pwd pin creds auth oauth cert certs private vault wallet \
            account accounts logins ssh aws""");

    private static final Set<String> SETTINGS_FOLDERS = words("conf config configs configuration settings etc env");

    private static final Set<String> SETTINGS_WORDS = words("""
            conf config configuration cfg settings application bootstrap env prod production staging db database \
            datasource connection persistence context backup dump""");

    private static final Set<String> BUNDLE_WORDS = words("""
            message messages msg msgs label labels text texts strings errors bundle bundles i18n l10n lang locale \
            locales translations""");

    private static final Set<String> DATA_WORDS = words("""
            data dataset datasets sample samples fixture fixtures model models schema schemas template templates \
            mapper mappers mapping hbm vocab vocabulary tokenizer dictionary words i18n locales""");

    private static final Set<String> LANGUAGES = Set.of(Locale.getISOLanguages());
    private static final Pattern BUNDLE = Pattern.compile("(.+?)(?:_([a-z]{2})(?:_[A-Z]\\w+)?)?\\.properties");

    /** Matches the conventional name of a web application's texts. */
    private static final Pattern USUAL_BUNDLE =
            Pattern.compile("ApplicationResources(_[a-z]{2}(_[A-Z]{2})?)?\\.properties");

    private static final Pattern WORD_BREAK = Pattern.compile("[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])");

    /** Matches what follows the type in {@code words.txt.gz}, {@code libm.so.6} and {@code libm.so_linux}. */
    private static final Pattern AFTER_TYPE = Pattern.compile("\\.gz$|(?<=\\.so)[._][\\w.]+$");

    private ResourceNameClassifier() {}

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the folder of a path with its trailing slash, or an empty string for the top level. */
    static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }

    /** Returns the lower-case extension, or an empty string if there is none. */
    static String type(String path) {
        String name = AFTER_TYPE.matcher(fileName(path)).replaceFirst("");
        int dot = name.lastIndexOf('.');
        return dot <= 0 ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT);
    }

    /** Returns the lower-case words of a path. */
    static List<String> wordsOf(String path) {
        return Stream.of(WORD_BREAK.split(path))
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    private static boolean hasWord(String path, Set<String> words) {
        return wordsOf(path).stream().anyMatch(words::contains);
    }

    static boolean hasDataType(String path) {
        return DATA_TYPES.contains(type(path)) || MEDIA_TYPES.contains(type(path));
    }

    static boolean hasConfigurationType(String path) {
        return CONFIGURATION_TYPES.contains(type(path));
    }

    static boolean isArchive(String path) {
        return ARCHIVE_TYPES.contains(type(path)) && !path.endsWith(".gz");
    }

    /** Returns whether the name of the file or of one of its folders indicates credentials or settings. */
    static boolean suggestsSettings(String path) {
        return CREDENTIAL.matcher(path.toLowerCase(Locale.ROOT)).find()
                || !MEDIA_TYPES.contains(type(path))
                        && (hasWord(path, CREDENTIAL_WORDS)
                                || hasWord(fileName(path), SETTINGS_WORDS)
                                        && !USUAL_BUNDLE.matcher(fileName(path)).matches()
                                || hasWord(folder(path), SETTINGS_FOLDERS));
    }

    /** Returns whether the name of a file that is not a picture or a similar medium plainly indicates credentials. */
    static boolean namesCredential(String path) {
        return !MEDIA_TYPES.contains(type(path))
                && CREDENTIAL.matcher(fileName(path).toLowerCase(Locale.ROOT)).find();
    }

    /** Returns whether the name indicates data, in a format that is also used for configuration. */
    static boolean suggestsData(String path) {
        return hasWord(path, DATA_WORDS);
    }

    /** Returns whether the name indicates a resource bundle. */
    static boolean suggestsBundle(String path) {
        return hasWord(path, BUNDLE_WORDS);
    }

    /** Returns {@code a/words} for {@code a/words.properties} and {@code a/words_de.properties}; else the path. */
    static String bundleName(String path) {
        Matcher bundle = BUNDLE.matcher(path);
        return bundle.matches() ? bundle.group(1) : path;
    }

    /** Returns whether the path is that of a resource bundle for a language, such as {@code words_de.properties}. */
    static boolean isTranslation(String path) {
        Matcher bundle = BUNDLE.matcher(path);
        return bundle.matches() && bundle.group(2) != null && LANGUAGES.contains(bundle.group(2));
    }
}
