package dev.rollcall.store.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.Instances;
import dev.rollcall.store.instance.InvalidRequest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonFilterTest {
  private static final Map<String, Object> SHAPE =
      Map.of(
          "Port", 0,
          "Tags", List.of(),
          "Meta", Map.of("*", ""),
          "Addresses", Map.of("*", Map.of("Port", 0)),
          "Proxy", Map.of(),
          "Checks", List.of(Map.of("Status", "", "Tags", List.of())));

  private static final Map<String, Object> OBJECT =
      Map.of(
          "Port", 80,
          "Tags", List.of("blue"),
          "Meta", Map.of("a.b", "1", "a b", "2"),
          "Addresses", Map.of("lan", Map.of("Port", 81)),
          "Checks",
              List.of(
                  Map.of("Status", "passing", "Tags", List.of("x")), Map.of("Status", "critical")));

  @Test
  void fieldsAreSelectedByTheirPaths() {
    assertThat(
            List.of(
                "",
                "Port == 80 and Port < 81",
                "blue in Tags",
                "Meta.a.b == 1 and Meta[\"a b\"] == 2 and Meta.none != 1",
                "\"a.b\" in Meta and Meta is not empty",
                "Addresses.lan.Port == 81 and Addresses.wan.Port is empty",
                "Proxy.Any.Path is empty"))
        .allMatch(JsonFilterTest::matches);
    assertThat(List.of("Port == 8", "blu in Tags", "Meta.a == 1"))
        .noneMatch(JsonFilterTest::matches);
  }

  @Test
  void testOfAListOfObjectsHoldsIfItHoldsForOne() {
    assertThat(
            List.of(
                "Checks.Status == passing and Checks.Status == critical",
                "Checks.Status != passing",
                "x in Checks.Tags and x not in Checks.Tags",
                "Checks is not empty"))
        .allMatch(JsonFilterTest::matches);
    assertThat(List.of("Checks.Status == warning", "not Checks.Status == critical"))
        .noneMatch(JsonFilterTest::matches);
  }

  @Test
  void unknownFieldIsRefused() {
    for (String name :
        List.of("Colour", "Port.x", "Tags.x", "Checks.Colour", "Addresses.lan.x", "id")) {
      assertThatThrownBy(() -> matches(name + " == 1")).hasMessageContaining("unknown name");
    }
  }

  @Test
  void namesOfInstancesAndTheirAliasesWorkBesideFields() {
    var instance = Optional.of(Instances.registered(Instances.instance("pay/p-1", 1)));
    var filter =
        JsonFilter.parse("id == p-1 and ID == p-1 and Port == 80", SHAPE, Map.of("ID", "id"));

    assertThat(filter.matches(OBJECT, instance, new FilterWork())).isTrue();
    assertThat(filter.matches(OBJECT, Optional.empty(), new FilterWork())).isFalse();
  }

  @Test
  void longListsCountTowardsTheBudget() {
    var filter = JsonFilter.parse("x in Tags", SHAPE);
    var large = Map.of("Tags", Collections.nCopies(10_000, "y"));

    assertThatThrownBy(
            () -> filter.matches(large, Optional.empty(), new FilterWork(1_000, () -> {})))
        .isInstanceOf(InvalidRequest.class);
  }

  private static boolean matches(String text) {
    return JsonFilter.parse(text, SHAPE).test(OBJECT);
  }
}
