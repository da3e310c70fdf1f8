package org.gridspace.child;

import java.io.SerializablePermission;
import java.lang.reflect.ReflectPermission;
import java.security.AccessController;
import java.security.CodeSource;
import java.security.NoSuchAlgorithmException;
import java.security.Permission;
import java.security.PermissionCollection;
import java.security.Permissions;
import java.security.Policy;
import java.security.PrivilegedAction;
import java.security.ProtectionDomain;
import java.util.PropertyPermission;
import org.jspecify.annotations.Nullable;

/**
 * All permissions for the child's own runtime, what it takes to pack objects for the codec, what the JDK itself grants its modules, and
 * the job's for anybody else. Thread-safe.
 *
 * <p>What the codec has is of use to it only within its own privileged blocks: whoever calls it stands on the stack, and has fewer
 * rights.
 */
final class RuntimePolicy extends Policy {
    /** Packages that jobs don't see; the codec's are among them, and its classes must see one another. */
    static final String[] HIDDEN = {
        "org.gridspace.child",
        "org.gridspace.codec",
        "org.gridspace.entry",
        "org.gridspace.job",
        "org.gridspace.vocabulary",
        "org.gridspace.wire",
        "org.gridspace.shaded"
    };

    private final CodeSource own;
    private final String codecPlace;
    private final Permissions codecRights = codecRights();
    private final Permissions job;
    private volatile @Nullable CodeSource codec;
    private volatile @Nullable Policy platform;

    /** @param job what the job's classes may do */
    RuntimePolicy(CodeSource own, Permissions job) {
        this.own = own;
        this.job = job;
        this.codecPlace = CodecClasses.jar(own).getPath();
    }

    private static Permissions codecRights() {
        Permissions rights = new Permissions();
        rights.add(new ReflectPermission("suppressAccessChecks"));
        rights.add(new RuntimePermission("accessDeclaredMembers"));
        rights.add(new RuntimePermission("getClassLoader"));
        rights.add(new RuntimePermission("getProtectionDomain"));
        rights.add(new PropertyPermission("gridspace.allow", "read"));
        rights.add(new SerializablePermission("enableSubstitution"));
        rights.add(new SerializablePermission("serialFilter"));
        for (String hidden : HIDDEN) {
            rights.add(new RuntimePermission("accessClassInPackage.".concat(hidden)));
            rights.add(
                    new RuntimePermission("accessClassInPackage.".concat(hidden).concat(".*")));
        }
        rights.setReadOnly();
        return rights;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // comparing URLs may ask a name server
    public boolean implies(ProtectionDomain domain, Permission permission) {
        CodeSource source = domain.getCodeSource();
        if (source == own) {
            return true;
        }
        if (source == null || source.getLocation() == null) {
            return job.implies(permission);
        }
        if (isModule(source)) {
            return platform().implies(domain, permission);
        }
        return (isCodec(source) ? codecRights : job).implies(permission);
    }

    /** Of the Java platform; most of its modules have all rights and never ask. */
    private static boolean isModule(CodeSource source) {
        return source.getLocation().getProtocol().equals("jrt");
    }

    /** The JDK's own policy, which is read when the first of those modules is used: few jobs do. */
    private Policy platform() {
        Policy known = platform;
        if (known == null) {
            known = AccessController.doPrivileged(new PrivilegedAction<Policy>() {
                @Override
                public Policy run() {
                    try {
                        return Policy.getInstance("JavaPolicy", null);
                    } catch (NoSuchAlgorithmException e) {
                        throw new IllegalStateException("every JDK with a security manager has it", e);
                    }
                }
            });
            platform = known;
        }
        return known;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isCodec(CodeSource source) {
        if (source == codec) {
            return true;
        }
        if (codec == null
                && source.getLocation().getProtocol().equals("file")
                && CodecClasses.place(source).getPath().equals(codecPlace)) {
            codec = source;
            return true;
        }
        return false;
    }

    @Override
    public PermissionCollection getPermissions(CodeSource source) {
        return new Permissions();
    }

    @Override
    public PermissionCollection getPermissions(ProtectionDomain domain) {
        return new Permissions();
    }
}
