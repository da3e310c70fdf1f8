package org.gridspace.discovery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.discovery.DiscoveryGroupManagement;
import net.jini.discovery.DiscoveryListener;
import net.jini.discovery.DiscoveryLocatorManagement;
import net.jini.discovery.DiscoveryManagement;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Implements Jini's discovery management interfaces for selecting the trackers and groups that are searched. The sets
 * behave as in River's {@code LookupDiscoveryManager}: {@code null} means all groups, groups cannot be added or removed
 * while all groups are selected, and array elements must not be null. Thread-safe.
 */
public final class TrackerChoice implements DiscoveryManagement, DiscoveryGroupManagement, DiscoveryLocatorManagement {
    private final TrackerDiscovery search;

    TrackerChoice(TrackerDiscovery search) {
        this.search = search;
    }

    /** Returns an instance without any trackers or groups. No sockets are opened until some are added. */
    public static TrackerChoice none(String host, boolean insecureNetwork, Identity identity) {
        var network = new GridNetwork(List.of(), List.of(), host, insecureNetwork, identity);
        return new TrackerChoice(new TrackerDiscovery(network, Set.of()));
    }

    /** Returns a choice without trackers that uses the default credentials of the process. */
    public static TrackerChoice none(String host, boolean insecureNetwork) {
        return none(host, insecureNetwork, ProcessCredentials.forNetwork(insecureNetwork));
    }

    @Override
    public void addDiscoveryListener(DiscoveryListener listener) {
        search.addDiscoveryListener(listener);
    }

    @Override
    public void removeDiscoveryListener(DiscoveryListener listener) {
        search.removeDiscoveryListener(listener);
    }

    @Override
    public ServiceRegistrar[] getRegistrars() {
        return search.getRegistrars();
    }

    @Override
    public void discard(ServiceRegistrar registrar) {
        search.discard(registrar);
    }

    @Override
    public void terminate() {
        search.terminate();
    }

    @Override
    public synchronized String @Nullable [] getGroups() {
        Set<String> groups = search.groups();
        return groups == null ? null : groups.toArray(String[]::new);
    }

    @Override
    public synchronized void addGroups(String[] groups) {
        Set<String> all = definiteGroups();
        all.addAll(List.of(groups));
        search.setGroups(all);
    }

    @Override
    public synchronized void removeGroups(String[] groups) {
        Set<String> left = definiteGroups();
        left.removeAll(List.of(groups));
        search.setGroups(left);
    }

    @Override
    public synchronized void setGroups(String @Nullable [] groups) {
        search.setGroups(groups == null ? null : new LinkedHashSet<>(List.of(groups)));
    }

    private Set<String> definiteGroups() {
        Set<String> groups = search.groups();
        if (groups == null) {
            throw new UnsupportedOperationException(
                    "cannot add or remove discovery groups while all groups are selected; set an explicit list of groups first");
        }
        return new LinkedHashSet<>(groups);
    }

    @Override
    public synchronized LookupLocator[] getLocators() {
        return search.given().stream()
                .map(tracker -> new LookupLocator(tracker.host(), tracker.port()))
                .toArray(LookupLocator[]::new);
    }

    @Override
    public synchronized void addLocators(LookupLocator[] locators) {
        Set<TrackerAddress> all = new LinkedHashSet<>(search.given());
        all.addAll(addresses(locators));
        setGiven(all);
    }

    @Override
    public synchronized void removeLocators(LookupLocator[] locators) {
        Set<TrackerAddress> left = new LinkedHashSet<>(search.given());
        left.removeAll(addresses(locators));
        setGiven(left);
    }

    @Override
    public synchronized void setLocators(LookupLocator[] locators) {
        setGiven(new LinkedHashSet<>(addresses(locators)));
    }

    /**
     * Sets the trackers. Reports a refused address with a JDK exception, because a remote caller may not have the
     * Gridspace classes.
     */
    private void setGiven(Set<TrackerAddress> trackers) {
        try {
            search.setGiven(new ArrayList<>(trackers));
        } catch (AddressRefused e) {
            throw new SecurityException(e.getMessage());
        }
    }

    private static List<TrackerAddress> addresses(LookupLocator[] locators) {
        return Arrays.stream(locators)
                .map(locator -> new TrackerAddress(locator.getHost(), locator.getPort()))
                .toList();
    }
}
