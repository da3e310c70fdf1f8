package org.gridspace.weaving;

import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Makes a class report the paths of its file calls. Each path is passed to a static method {@code read}, {@code list},
 * {@code write}, {@code pass} or {@code temporary} of an observer class, which takes an {@code Object}. Stateless.
 */
public final class FileCallWeaver {
    private static final String FILE = "java/io/File";
    private static final String FILES = "java/nio/file/Files";
    private static final String PATH = "java/nio/file/Path";
    private static final String GRID_FILE = "org/gridspace/task/GridFile";
    private static final String READ = "read";
    private static final String LIST = "list";
    private static final String WRITE = "write";
    private static final String TEMPORARY = "temporary";

    /** The classes whose constructors take the name of a file as a string. */
    private static final Set<String> READERS =
            Set.of("java/io/FileInputStream", "java/io/FileReader", "java/util/zip/ZipFile", "java/util/jar/JarFile");

    private static final Set<String> WRITERS = Set.of(
            "java/io/FileOutputStream",
            "java/io/FileWriter",
            "java/io/PrintWriter",
            "java/io/PrintStream",
            "java/util/Formatter");

    private static final Set<String> READING_METHODS_OF_FILE =
            Set.of("exists", "isFile", "isDirectory", "canRead", "length", "canWrite", "canExecute", "lastModified");

    private static final Set<String> WRITING_METHODS_OF_FILE =
            Set.of("mkdir", "mkdirs", "createNewFile", "delete", "renameTo", "setLastModified");

    /** The starts of the names of the JDK's other methods that change a file. */
    private static final String WRITING = "(write|create|delete|move|set|newOutputStream|newBufferedWriter).*";

    private static final String LISTING = "list|listFiles|walk|walkFileTree|find|newDirectoryStream";

    private FileCallWeaver() {}

    /**
     * Returns the woven class file, or the given array if the class has no file calls or cannot be woven.
     *
     * @param constants receives the string constants in the code
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // ASM rejects what it cannot read or write in several ways
    public static byte[] weave(byte[] classFile, String observer, Consumer<String> constants) {
        try {
            var type = new ClassNode();
            new ClassReader(classFile).accept(type, 0);
            boolean isChanged = false;
            for (int i = 0; i < type.methods.size(); i++) { // including the methods that this loop adds
                MethodNode method = type.methods.get(i);
                for (AbstractInsnNode instruction : method.instructions.toArray()) {
                    if (instruction instanceof InvokeDynamicInsnNode reference) {
                        redirect(type, reference);
                    } else if (instruction instanceof LdcInsnNode constant && constant.cst instanceof String text) {
                        constants.accept(text);
                    }
                    isChanged |= instruction instanceof MethodInsnNode call && weave(method, call, observer);
                }
            }
            if (!isChanged) {
                return classFile;
            }
            var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            return writer.toByteArray();
        } catch (RuntimeException e) {
            return classFile;
        }
    }

    /** Points a method reference such as {@code File::isFile} or {@code Files::isReadable} to a new method of the class that makes the call. */
    private static void redirect(ClassNode type, InvokeDynamicInsnNode reference) {
        if (!reference.bsm.getName().equals("metafactory")
                || !(reference.bsmArgs[1] instanceof Handle target)
                || !reference.desc.startsWith("()") && !reference.desc.startsWith("(L" + FILE + ";)")) {
            return;
        }
        boolean isOfPath = target.getOwner().equals(FILES) && target.getDesc().startsWith("(L" + PATH + ";)");
        int opcode = isOfPath ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL;
        var call = new MethodInsnNode(opcode, target.getOwner(), target.getName(), target.getDesc());
        if (isOfPath || call.desc.startsWith("()") && useOfReceiver(call) != null) {
            var bridge = new MethodNode(
                    Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
                    "file$" + type.methods.size(),
                    isOfPath ? call.desc : "(L" + FILE + ";" + call.desc.substring(1),
                    null,
                    null);
            bridge.visitVarInsn(Opcodes.ALOAD, 0);
            bridge.instructions.add(call);
            bridge.visitInsn(Type.getReturnType(call.desc).getOpcode(Opcodes.IRETURN));
            bridge.maxLocals = 1;
            type.methods.add(bridge);
            reference.bsmArgs[1] = new Handle(
                    Opcodes.H_INVOKESTATIC,
                    type.name,
                    bridge.name,
                    bridge.desc,
                    (type.access & Opcodes.ACC_INTERFACE) != 0);
        }
    }

    /** Stores the arguments in unused variables, so that each of them and the receiver can be reported. */
    private static boolean weave(MethodNode method, MethodInsnNode call, String observer) {
        if (call.name.startsWith("createTemp")
                || call.owner.equals(GRID_FILE) && call.name.matches("tempFolder|path")) {
            boolean returnsObject = Type.getReturnType(call.desc).getSort() == Type.OBJECT;
            if (returnsObject) {
                method.instructions.insert(call, report(observer, TEMPORARY));
            }
            return returnsObject;
        }
        Type[] arguments = Type.getArgumentTypes(call.desc);
        String ofReceiver = useOfReceiver(call);
        boolean hasPaths = ofReceiver != null;
        var stores = new InsnList();
        var loads = new InsnList();
        for (int i = 0, variable = method.maxLocals; i < arguments.length; variable += arguments[i++].getSize()) {
            stores.insert(new VarInsnNode(arguments[i].getOpcode(Opcodes.ISTORE), variable));
            loads.add(new VarInsnNode(arguments[i].getOpcode(Opcodes.ILOAD), variable));
            String use = useOfArgument(call, arguments, i);
            if (use != null) {
                loads.add(report(observer, use));
                hasPaths = true;
            }
        }
        if (hasPaths) {
            if (ofReceiver != null) {
                stores.add(report(observer, ofReceiver));
            }
            stores.add(loads);
            method.instructions.insertBefore(call, stores);
        }
        return hasPaths;
    }

    private static InsnList report(String observer, String use) {
        var code = new InsnList();
        code.add(new InsnNode(Opcodes.DUP));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, observer, use, "(Ljava/lang/Object;)V", false));
        return code;
    }

    private static @Nullable String useOfReceiver(MethodInsnNode call) {
        if (!call.owner.equals(FILE) || call.getOpcode() != Opcodes.INVOKEVIRTUAL) {
            return null;
        } else if (call.name.equals("deleteOnExit")) {
            return TEMPORARY;
        } else if (call.name.matches(LISTING)) {
            return LIST;
        }
        return WRITING_METHODS_OF_FILE.contains(call.name)
                ? WRITE
                : READING_METHODS_OF_FILE.contains(call.name) ? READ : null;
    }

    private static @Nullable String useOfArgument(MethodInsnNode call, Type[] arguments, int index) {
        String type = arguments[index].getInternalName();
        boolean isName = index == 0 && call.name.equals("<init>") && type.equals("java/lang/String");
        if (!type.equals(FILE) && !type.equals(PATH) && !isName) {
            return null;
        } else if (WRITERS.contains(call.owner) || call.owner.equals(FILE) && call.name.equals("renameTo")) {
            return WRITE;
        } else if (call.owner.equals(GRID_FILE) && call.name.matches("of|list|split|range")) {
            return TEMPORARY; // The content leaves the sandbox.
        } else if (READERS.contains(call.owner)) {
            return READ;
        } else if (call.owner.equals("java/io/RandomAccessFile")) {
            return "pass";
        } else if (isName || call.owner.equals(FILE) || call.owner.equals(PATH)) {
            return null;
        } else if (call.owner.equals(FILES) || call.owner.equals("javax/imageio/ImageIO")) {
            if (call.name.equals("newByteChannel") || call.name.startsWith("createImage")) {
                return "pass";
            } else if (call.name.matches(LISTING)) {
                return LIST;
            }
            return call.name.matches(WRITING) || call.name.equals("copy") && index == 1 ? WRITE : READ;
        }
        return "pass"; // It may read the file, write it, or use only its name.
    }
}
