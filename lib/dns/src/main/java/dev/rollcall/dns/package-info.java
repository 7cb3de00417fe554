/**
 * A DNS server for services. Entry point: {@link dev.rollcall.dns.NameServer}, which has the
 * sockets. {@link dev.rollcall.dns.QueryHandler} creates the responses, without its own clock,
 * thread or network. It reads services and hosts from a {@link dev.rollcall.dns.Directory}, which
 * nodes and agents implement.
 */
@NullMarked
package dev.rollcall.dns;

import org.jspecify.annotations.NullMarked;
