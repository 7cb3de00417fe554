/**
 * The Java client of a Rollcall registry, which lists the running instances of each service. A
 * program registers its own instance, watches the services that it needs, and calls one of their
 * instances:
 *
 * <pre>{@code
 * try (RegistryClient client = RegistryClient.builder().endpoints("10.0.0.1:7400").build()) {
 *   ServiceInstance me =
 *       ServiceInstance.builder("orders").endpoint("http", "http", "10.0.0.7", 8080).build();
 *   client.register(me, Duration.ofSeconds(10)); // stays registered until the client closes
 *
 *   ServiceCache payments = client.cache("payments"); // the registry sends each change
 *   payments.addListener(change -> System.out.println("new: " + change.added()));
 *   payments.awaitReady(Duration.ofSeconds(5));
 *
 *   HttpClient http = HttpClient.newHttpClient();
 *   Balancer balancer = Balancer.over(payments).build();
 *   Retries retries = Retries.ofRepeatable(); // for reads: retries at another instance
 *   while (!Thread.interrupted()) {
 *     String answer =
 *         balancer.call(
 *             retries,
 *             choice -> {
 *               var request = HttpRequest.newBuilder(choice.endpoint().uri()).build();
 *               var response = http.send(request, HttpResponse.BodyHandlers.ofString());
 *               return Call.Answer.http(response.body(), response.statusCode());
 *             });
 *     System.out.println(answer);
 *     Thread.sleep(1_000);
 *   }
 * }
 * }</pre>
 *
 * <p>Guarantees:
 *
 * <ul>
 *   <li>A cache keeps its instances while the registry is unreachable, and its state says when it
 *       was last up to date.
 *   <li>A cache never shows an older state after it switches to another node.
 *   <li>Choosing an instance never waits for the network.
 *   <li>A slow listener does not delay keepalives, which use another thread.
 *   <li>A client accepts responses only from the cluster that responded first, unless the registry
 *       was rebuilt.
 * </ul>
 *
 * <p>The entry point is {@link dev.rollcall.client.RegistryClient}; this package also has its
 * parameters, results and exceptions. Handles are in {@code registration}, {@code cache}, {@code
 * changes}, {@code keys} and {@code lock}, load balancing is in {@code balance}, and name
 * resolution for gRPC in {@code grpc}. {@code internal} is not for programs: its types are public
 * for the other packages of this module only.
 *
 * <p>Threads: all mutable state belongs to one thread per client ({@code rollcall-client});
 * listeners and futures of the application run on another ({@code rollcall-callbacks}). No
 * generated message class is part of this package's API.
 */
@NullMarked
package dev.rollcall.client;

import org.jspecify.annotations.NullMarked;
