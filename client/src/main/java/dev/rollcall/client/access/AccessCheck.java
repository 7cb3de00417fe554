package dev.rollcall.client.access;

import java.util.List;

/**
 * The role of a caller, and whether it has a right.
 *
 * @param role {@code anonymous} for callers without a token or certificate
 * @param isAllowed whether the rules grant the right, even if they are not enforced
 * @param reason one line that names the grant that gives the right, or explains why no grant does
 * @param grants all grants of the role
 */
public record AccessCheck(
    String role, AccessMode mode, boolean isAllowed, String reason, List<Grant> grants) {
  public AccessCheck {
    grants = List.copyOf(grants);
  }
}
