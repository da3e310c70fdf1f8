package org.gridspace.sandbox.runtime;

import java.io.SerializablePermission;
import java.lang.reflect.ReflectPermission;
import java.security.CodeSource;
import java.security.NoSuchAlgorithmException;
import java.security.Permission;
import java.security.PermissionCollection;
import java.security.Permissions;
import java.security.Policy;
import java.security.ProtectionDomain;
import java.util.PropertyPermission;
import org.jspecify.annotations.Nullable;

/**
 * The security policy of a sandbox process. The runtime has all permissions, the codec has the job's and those that it needs to
 * serialize objects, JDK modules have their standard permissions, and all other code has the job's permissions.
 * Thread-safe.
 *
 * <p>The codec's permissions take effect only inside its own privileged blocks, because its callers are on the stack
 * and have fewer permissions.
 */
final class RuntimePolicy extends Policy {
    /** Packages that jobs cannot access. They include the codec's packages, so the codec is granted access to them. */
    static final String[] HIDDEN = {
        "org.gridspace.sandbox.runtime",
        "org.gridspace.child",
        "org.gridspace.codec",
        "org.gridspace.common",
        "org.gridspace.entry",
        "org.gridspace.job",
        "org.gridspace.vocabulary",
        "org.gridspace.wire",
        "org.gridspace.shaded"
    };

    private final CodeSource runtimeSource;
    private final String codecPath;
    private final Permissions codecPermissions = codecPermissions();
    private final Permissions job;
    private volatile @Nullable CodeSource codec;
    private volatile @Nullable Policy platform;

    /** @param job the permissions of the job's classes */
    RuntimePolicy(CodeSource runtimeSource, Permissions job) {
        this.runtimeSource = runtimeSource;
        this.job = job;
        this.codecPath = CodecJar.jar(runtimeSource).getPath();
    }

    private static Permissions codecPermissions() {
        Permissions rights = new Permissions();
        rights.add(new ReflectPermission("suppressAccessChecks"));
        rights.add(new RuntimePermission("accessDeclaredMembers"));
        rights.add(new RuntimePermission("getClassLoader"));
        rights.add(new RuntimePermission("getProtectionDomain"));
        rights.add(new PropertyPermission("gridspace.allow", "read"));
        rights.add(new SerializablePermission("enableSubstitution"));
        rights.add(new SerializablePermission("serialFilter"));
        for (String hidden : HIDDEN) {
            rights.add(new RuntimePermission("accessClassInPackage." + hidden));
            rights.add(new RuntimePermission("accessClassInPackage." + hidden + ".*"));
        }
        rights.setReadOnly();
        return rights;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Comparing URLs with equals may trigger a DNS lookup.
    public boolean implies(ProtectionDomain domain, Permission permission) {
        CodeSource source = domain.getCodeSource();
        if (source == runtimeSource) {
            return true;
        }
        if (source == null || source.getLocation() == null) {
            return job.implies(permission);
        }
        if (isModule(source)) {
            return isMissingFromDefaultPolicy(source, permission) || platform().implies(domain, permission);
        }
        return isCodec(source) && codecPermissions.implies(permission) || job.implies(permission);
    }

    /**
     * Returns whether the code belongs to a JDK module. Most of these modules have all permissions and never reach this
     * policy.
     */
    private static boolean isModule(CodeSource source) {
        return source.getLocation().getProtocol().equals("jrt");
    }

    /** The JDK's random number generators extend classes in a package that its default policy does not grant them. */
    private static boolean isMissingFromDefaultPolicy(CodeSource module, Permission permission) {
        return module.getLocation().getPath().equals("/jdk.random")
                && permission.equals(new RuntimePermission("accessClassInPackage.jdk.internal.util.random"));
    }

    /** Returns the JDK's default policy. It is loaded on first use, because few jobs need it. */
    private Policy platform() {
        Policy known = platform;
        if (known == null) {
            known = Privileged.get(() -> {
                try {
                    return Policy.getInstance("JavaPolicy", null);
                } catch (NoSuchAlgorithmException e) {
                    throw new IllegalStateException("the JDK has a security manager but no default policy", e);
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
                && CodecJar.fileOf(source).getPath().equals(codecPath)) {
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
