package dev.rollcall.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * One service in a list.
 *
 * @param namespace namespace of the service, in upper and lower case as in the service's spec;
 *     without a spec, as in its first registration
 * @param service name of the service, spelled in the same way
 * @param instances number of instances, whatever their status
 * @param revision revision of the last change in this service
 * @param labels labels of the service's spec, in order of key
 */
public record ServiceSummary(
    String namespace, String service, int instances, long revision, Map<String, String> labels) {
  /** Copies the labels. */
  public ServiceSummary {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }
}
