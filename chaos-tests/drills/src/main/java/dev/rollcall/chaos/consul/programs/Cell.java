package dev.rollcall.chaos.consul.programs;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a row has shown in one stage.
 *
 * @param value the last value
 * @param changedAfter the time from the fault to that value, unless the row has shown it throughout
 * @param others the values besides the old and the expected one, during a fault of the servers
 * @param problem why the row has failed, if it has
 */
record Cell(
    String value, Optional<Duration> changedAfter, List<String> others, Optional<String> problem) {}
