"""All cases. Their order matters, since some use what earlier ones have registered."""

from cases import checks, keys, lookups, names, other_routes, registrations, sessions, start

CASES = [
    *start.CASES,
    *registrations.CASES,
    *checks.CASES,
    *lookups.CASES,
    *keys.CASES,
    *sessions.CASES,
    *other_routes.CASES,
    *names.CASES,
]
