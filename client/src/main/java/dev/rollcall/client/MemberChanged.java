package dev.rollcall.client;

/**
 * The outcome of a change of the members.
 *
 * @param member the member after the change. For a removal, the member as it was before; if it had
 *     already been removed, only its id is set
 * @param already whether nothing had to be changed
 */
public record MemberChanged(Member member, boolean already) {}
