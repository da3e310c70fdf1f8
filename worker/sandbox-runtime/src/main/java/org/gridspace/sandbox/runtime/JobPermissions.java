package org.gridspace.sandbox.runtime;

import java.security.Permission;
import java.security.Permissions;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.PermissionSpec;

/** Builds the permissions of a job's classes from the settings that the worker sends. Stateless. */
final class JobPermissions {
    private JobPermissions() {}

    static Permissions of(SandboxProcessSettings settings) throws ReflectiveOperationException {
        Permissions rights = new Permissions();
        for (PermissionSpec permit : settings.permissions()) {
            rights.add(Class.forName(permit.className())
                    .asSubclass(Permission.class)
                    .getConstructor(String.class, String.class)
                    .newInstance(permit.target(), permit.actions().isEmpty() ? null : permit.actions()));
        }
        rights.setReadOnly();
        return rights;
    }
}
