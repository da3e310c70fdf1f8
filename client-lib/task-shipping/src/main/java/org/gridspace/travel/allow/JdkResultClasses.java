package org.gridspace.travel.allow;

import java.security.Permission;
import java.util.Set;
import org.gridspace.codec.SafeJdkClasses;

/** Lists the JDK classes that untrusted workers may send. Stateless. */
final class JdkResultClasses {
    /** Classes that only hold data and, at worst, throw an exception if their fields are inconsistent. */
    private static final Set<String> PASSIVE = Set.of(
            "java.io.ByteArrayInputStream",
            "java.io.ByteArrayOutputStream",
            "java.io.Reader",
            "java.io.Reader$2", // the inside of a StringReader
            "java.io.StringReader",
            "java.io.StringWriter",
            "java.io.Writer",
            "java.lang.ThreadLocal",
            "java.lang.ThreadLocal$SuppliedThreadLocal",
            "java.nio.ByteOrder",
            "java.nio.file.attribute.FileTime",
            "java.util.AbstractList$RandomAccessSubList",
            "java.util.AbstractList$SubList",
            "java.util.ArrayList$SubList",
            "java.util.DoubleSummaryStatistics",
            "java.util.HashMap$EntrySet",
            "java.util.HashMap$KeySet",
            "java.util.HashMap$Node",
            "java.util.HashMap$TreeNode",
            "java.util.HashMap$Values",
            "java.util.ImmutableCollections$SubList",
            "java.util.IntSummaryStatistics",
            "java.util.KeyValueHolder",
            "java.util.LinkedHashMap$Entry",
            "java.util.LinkedHashMap$LinkedEntrySet",
            "java.util.LinkedHashMap$LinkedKeySet",
            "java.util.LinkedHashMap$LinkedValues",
            "java.util.LongSummaryStatistics",
            "java.util.Observable",
            "java.util.SplittableRandom",
            "java.util.StringJoiner",
            "java.util.TreeMap$Entry",
            "java.util.TreeMap$EntrySet",
            "java.util.TreeMap$KeySet",
            "java.util.TreeMap$Values",
            "java.util.concurrent.ConcurrentHashMap$MapEntry",
            "java.util.stream.Collectors$Partition",
            "javax.xml.namespace.QName");

    /** Interfaces whose lambdas only combine other functions. */
    private static final Set<String> LAMBDA_HOMES = Set.of(
            "java.util.Comparator",
            "java.util.Map$Entry",
            "java.util.function.Function",
            "java.util.function.Predicate",
            "java.util.function.UnaryOperator");

    private JdkResultClasses() {}

    /** Returns whether a JDK class is a value that Java serialization can read safely. */
    static boolean isSerializableValue(Class<?> type) {
        return SafeJdkClasses.isData(type) || Permission.class.isAssignableFrom(type); // part of some exceptions
    }

    static boolean allowsInstances(Class<?> type) {
        String name = type.getName();
        return PASSIVE.contains(name)
                || name.startsWith("java.time.format.")
                || name.startsWith("java.time.temporal.")
                || LAMBDA_HOMES.contains(name)
                || isSerializableValue(type);
    }

    static boolean allowsLambdas(Class<?> home) {
        return LAMBDA_HOMES.contains(home.getName());
    }
}
