package org.gridspace.common;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Classifies the options on the command line of a JVM. Stateless. */
public final class JvmArguments {
    /** The start of the option that sets the stack size. */
    public static final String STACK = "-Xss";

    /** The option that enables preview features. */
    public static final String PREVIEW = "--enable-preview";

    /** The start of the option that adds a module. */
    public static final String ADD_MODULES = "--add-modules=";

    /**
     * The prefix of the numbered system properties, starting at 0, in which a program passes options to the sandbox
     * processes of the worker that it starts.
     */
    public static final String LOCAL_PROPERTY = "gridspace.sandbox.local-option.";

    /**
     * The options that a job may ask for. None names a file or a class, changes a limit or a permission, or has room
     * for a credential.
     */
    private static final Pattern TRANSFERABLE = Pattern.compile(String.join(
            "|",
            STACK + "[1-9]\\d{0,8}k",
            PREVIEW,
            ADD_MODULES + "jdk\\.incubator\\.[a-z]{1,20}",
            "-esa|-dsa|-enablesystemassertions|-disablesystemassertions",
            "-XX:[+-](OmitStackTraceInFastThrow|ShowCodeDetailsInExceptionMessages)",
            "-XX:(AutoBoxCacheMax|MaxJavaStackTraceDepth)=\\d{1,7}",
            "-Djava\\.lang\\.Integer\\.IntegerCache\\.high=\\d{1,7}",
            "-Djava\\.locale\\.providers=((?i:CLDR|COMPAT|JRE|SPI|HOST|FALLBACK),?){1,6}",
            "-Djava\\.locale\\.useOldISOCodes=(true|false)",
            "-Dline\\.separator=[\\r\\n]{1,2}"));

    private static final Pattern STACK_SIZE = Pattern.compile("(?:(-Xss)|-XX:ThreadStackSize=)(\\d{1,15}[kKmMgGtT]?)");
    private static final long MAX_SIZE = 1L << 36;

    private JvmArguments() {}

    /** Returns whether a job may ask a worker to start its sandbox processes with this option. */
    public static boolean isTransferable(String option) {
        return TRANSFERABLE.matcher(option).matches();
    }

    /** Returns whether an option enables or disables assertions in a program's classes. */
    public static boolean setsAssertions(String option) {
        return switch (option.split(":", 2)[0]) {
            case "-ea", "-da", "-enableassertions", "-disableassertions" -> true;
            default -> false;
        };
    }

    /** Returns the stack size of threads that a list of options sets, in bytes, or 0 if it sets none. */
    public static long stackBytes(List<String> options) {
        long bytes = 0;
        for (String option : options) {
            Matcher size = STACK_SIZE.matcher(option);
            if (size.matches()) {
                long number = ByteSizes.parseClamped(size.group(2), MAX_SIZE);
                bytes = size.group(1) == null ? Math.min(MAX_SIZE, number << 10) : number;
            }
        }
        return bytes;
    }

    /** Returns whether an option lets a debugger connect. */
    public static boolean isDebugger(String option) {
        return option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp");
    }

    /** Returns whether an option starts Flight Recorder. */
    public static boolean isRecording(String option) {
        return option.startsWith("-XX:StartFlightRecording");
    }
}
