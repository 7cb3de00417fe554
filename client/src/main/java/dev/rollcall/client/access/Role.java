package dev.rollcall.client.access;

import java.util.List;

/**
 * A role. A caller has the role's rights if it presents one of the role's tokens, its password, or
 * a certificate with its name.
 *
 * @param name in lower case
 */
public record Role(String name, List<Grant> grants, boolean hasPassword) {
  public Role {
    grants = List.copyOf(grants);
  }
}
