package dev.rollcall.raft.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rollcall.raft.bootstrap.BootstrapRefused.Reason;
import dev.rollcall.raft.core.Configuration;
import dev.rollcall.raft.core.RecoveredState;
import dev.rollcall.raft.log.fake.MemoryDisk.Loss;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

class BootstrapTest {
  private final BootstrapGroup group = new BootstrapGroup(random(1), "a:1", "b:1", "c:1");

  @Test
  void allNodesFoundTheSameClusterWithTheSameFirstEntry() {
    group.runUntilInitialised();
    InitialisedNode first = group.initialised("a:1");
    for (String address : group.addresses()) {
      InitialisedNode initialised = group.initialised(address);
      assertThat(initialised.identity().clusterId()).isEqualTo(first.identity().clusterId());
      assertThat(initialised.identity().historyId()).isEqualTo(first.identity().historyId());
      assertThat(initialised.log().entries(1, 1, 1)).isEqualTo(first.log().entries(1, 1, 1));
      RecoveredState restored = initialised.log().restored(0);
      Configuration configuration = restored.configurations().getLast().configuration();
      assertThat(configuration.members())
          .extracting(member -> member.peerAddress() + " " + member.clientAddress())
          .containsExactlyInAnyOrder("a:1 client-a:1", "b:1 client-b:1", "c:1 client-c:1");
      assertThat(configuration.isVoter(initialised.identity().nodeId())).isTrue();
    }
  }

  @Test
  void foundingLevelIsTheLowestOfAllMembersAndOutlivesACrashAtAnyStep() {
    for (Loss loss : Loss.values()) {
      boolean hasCrashed = true;
      for (int operations = 0; hasCrashed; operations++) {
        var mixed = new BootstrapGroup(random(operations), "a:1", "b:1", "c:1");
        mixed.install("b:1", 5);
        hasCrashed = mixed.runWithCrash("a:1", false, operations, loss);
        assertThat(mixed.addresses())
            .map(it -> mixed.initialised(it).foundingLevel())
            .containsOnly(5);
      }
    }
  }

  @Test
  void upgradeDoesNotChangeTheFoundingLevel() {
    group.install("a:1", 0);
    group.runUntilInitialised();
    group.addresses().forEach(address -> group.install(address, 7));
    group.runUntilInitialised();
    assertThat(group.addresses()).map(it -> group.initialised(it).foundingLevel()).containsOnly(0);
  }

  @Test
  void aSingleMemberFoundsItsClusterAlone() {
    BootstrapGroup alone = new BootstrapGroup(random(1), "a:1");
    alone.step("a:1");
    assertThat(alone.isInitialised("a:1")).isTrue();
  }

  @Test
  void noNodeFoundsAClusterBeforeAllHaveResponded() {
    group.stop("c:1");
    group.stepAll(10);
    assertThat(group.isInitialised("a:1")).isFalse();
    assertThat(group.introduction("a:1").agreed()).isEmpty();
    group.start("c:1");
    group.runUntilInitialised();
  }

  @Test
  void noNodeFoundsAClusterBeforeAllAreBound() {
    group.step("a:1");
    assertThat(group.introduction("a:1").agreed()).hasSize(3);
    group.step("a:1");
    group.step("b:1");
    group.step("a:1");
    assertThat(group.isInitialised("a:1")).isFalse();
    group.step("c:1");
    assertThat(group.isInitialised("c:1")).isTrue();
  }

  @Test
  void boundNodeStartsWhenOneOtherFounderIsInitialised() {
    group.stepAll(1);
    group.stop("b:1");
    assertThat(group.isInitialised("c:1")).isTrue();
    group.step("a:1");
    assertThat(group.isInitialised("a:1")).isTrue();
  }

  @Test
  void initialisedNodeStartsWithoutContactingOthers() {
    group.runUntilInitialised();
    group.restart("a:1", Loss.EVERYTHING);
    group.stop("b:1");
    group.stop("c:1");
    group.step("a:1");
    assertThat(group.isInitialised("a:1")).isTrue();
  }

  @Test
  void nodeWithAnEmptiedDirectoryIsRefusedByInitialisedPeers() {
    group.runUntilInitialised();
    group.wipe("a:1");
    assertThat(refusal("a:1"))
        .returns(Reason.PEERS_INITIALISED, BootstrapRefused::reason)
        .hasMessageStartingWith(
            "the data directory of this node is new, but b:1 already belongs to cluster");
  }

  @Test
  void nodeThatWasEmptiedAfterBindingCannotFoundACluster() {
    group.step("a:1");
    group.step("b:1");
    group.wipe("b:1");
    assertThat(refusal("b:1"))
        .returns(Reason.INITIAL_MEMBERS_DIFFER, BootstrapRefused::reason)
        .hasMessageStartingWith("a:1 has agreed on initial members without this node");
    // All have responded and none is initialised, so the bound node refuses too.
    assertThat(refusal("a:1"))
        .returns(Reason.INITIAL_MEMBERS_DIFFER, BootstrapRefused::reason)
        .hasMessageContaining("none of them is initialised");
  }

  @Test
  void boundNodeWaitsWhileAnotherFounderMayBeInitialised() {
    group.step("a:1");
    group.step("b:1");
    group.step("c:1");
    assertThat(group.isInitialised("c:1")).isTrue();
    group.stop("c:1");
    group.wipe("b:1");
    group.step("a:1");
    assertThat(group.isInitialised("a:1")).isFalse();
    assertThat(group.waitingFor("a:1"))
        .isEqualTo("waiting for 1 of 3 members: c:1; these have agreed on different members: b:1");
    group.start("c:1");
    group.step("a:1");
    assertThat(group.isInitialised("a:1")).isTrue();
  }

  @Test
  void membersWithDifferentListsRefuseEachOther() {
    group.add("b:1", "a:1", "b:1");
    assertThat(refusal("b:1"))
        .returns(Reason.MEMBER_LIST, BootstrapRefused::reason)
        .hasMessage("the lists of members differ: [a:1, b:1] on this node, [a:1, b:1, c:1] at a:1");
    assertThat(refusal("a:1"))
        .returns(Reason.MEMBER_LIST, BootstrapRefused::reason)
        .hasMessage("the lists of members differ: [a:1, b:1, c:1] on this node, [a:1, b:1] at b:1");
  }

  @Test
  void anotherNameForTheSameNodeIsRefused() {
    group.stop("c:1");
    group.alias("localhost:1", "b:1");
    group.add("a:1", "a:1", "localhost:1", "c:1");
    assertThat(refusal("a:1"))
        .hasMessage(
            "localhost:1 is in the list of members, but the node at that address has the peer"
                + " address b:1: use that address in the list");
  }

  @Test
  void aCopiedDirectoryIsRefused() {
    group.copyDirectory("a:1", "b:1");
    group.start("b:1");
    assertThat(refusal("b:1"))
        .returns(Reason.COPIED_DIRECTORY, BootstrapRefused::reason)
        .hasMessageStartingWith("the node at a:1 has the same id as this node");
    assertThat(refusal("c:1"))
        .returns(Reason.COPIED_DIRECTORY, BootstrapRefused::reason)
        .hasMessageStartingWith("two listed members have the same id");
  }

  @Test
  void theDirectoryOfAnotherMemberIsRefused() {
    group.runUntilInitialised();
    group.copyDirectory("a:1", "b:1");
    BootstrapRefused refused =
        catchThrowableOfType(BootstrapRefused.class, () -> group.start("b:1"));
    assertThat(refused.reason()).isEqualTo(Reason.OTHER_NODES_DIRECTORY);
  }

  @Test
  void initialisedNodeWithoutItsLogIsRefused() {
    group.runUntilInitialised();
    group.wipeLog("a:1");
    assertThat(catchThrowableOfType(BootstrapRefused.class, () -> group.start("a:1")).reason())
        .isEqualTo(Reason.LOG_MISSING);
  }

  @Test
  void aLogWithoutAnIdentityIsRefused() {
    group.runUntilInitialised();
    group.wipeIdentity("a:1");
    assertThat(catchThrowableOfType(BootstrapRefused.class, () -> group.start("a:1")).reason())
        .isEqualTo(Reason.IDENTITY_MISSING);
  }

  @Test
  void memberListCannotChangeAfterTheFoundersAreBound() {
    group.step("a:1");
    assertThat(
            catchThrowableOfType(
                    BootstrapRefused.class, () -> group.add("a:1", "a:1", "b:1", "d:1"))
                .getMessage())
        .isEqualTo(
            "this node has agreed on the members [a:1, b:1, c:1], according to identity, but the"
                + " configured members are [a:1, b:1, d:1]");
  }

  @Test
  void reportsTheMembersForWhichItWaits() {
    group.stop("b:1");
    group.stop("c:1");
    assertThat(group.waitingFor("a:1")).isEqualTo("waiting for 2 of 3 members: b:1, c:1");
    group.start("b:1");
    group.start("c:1");
    group.step("a:1");
    assertThat(group.waitingFor("a:1"))
        .isEqualTo(
            "all 3 members have responded; waiting until these have agreed on the members: b:1,"
                + " c:1");
  }

  @Test
  void invalidMemberListIsRefusedImmediately() {
    assertThatThrownBy(() -> group.add("a:1", "b:1", "c:1"))
        .hasMessage("this node's peer address a:1 is not among the listed members [b:1, c:1]");
    assertThatThrownBy(() -> group.add("a:1", "a:1", "b:1", "b:1"))
        .hasMessage("a member is listed twice: [a:1, b:1, b:1]");
    assertThatThrownBy(() -> group.add("a:1", "a:1", "b 1")).hasMessage("not an address: \"b 1\"");
  }

  /** Crashes one node after each possible number of operations on each of its disks. */
  @Test
  void recoversFromACrashAfterAnyStep() {
    int crashes = 0;
    for (String victim : group.addresses()) {
      for (boolean inLog : new boolean[] {false, true}) {
        for (Loss loss : Loss.values()) {
          crashes += crashEverywhere(victim, inLog, loss);
        }
      }
    }
    assertThat(crashes).isGreaterThan(150);
  }

  private static int crashEverywhere(String victim, boolean inLog, Loss loss) {
    for (int operations = 0; true; operations++) {
      BootstrapGroup fresh = new BootstrapGroup(random(operations), "a:1", "b:1", "c:1");
      boolean crashed = fresh.runWithCrash(victim, inLog, operations, loss);
      String description =
          "%s crashed after %d operations, in log %s, losing %s"
              .formatted(victim, operations, inLog, loss);
      assertThat(fresh.addresses()).as(description).allMatch(fresh::isInitialised);
      assertThat(fresh.clusters()).as(description).hasSize(1);
      if (!crashed) {
        return operations;
      }
    }
  }

  /** Random stops, crashes, wiped directories and late answers. */
  @Test
  void directoriesNeverBelongToTwoClustersDespiteRandomFaults() {
    int initialised = 0;
    for (long seed = 1; seed <= 200; seed++) {
      BootstrapGroup fresh = new BootstrapGroup(random(seed), "a:1", "b:1", "c:1");
      for (int step = 0; step < 80; step++) {
        fresh.randomStep();
        assertThat(fresh.clusters()).as("seed %d, step %d", seed, step).hasSizeLessThan(2);
      }
      initialised += fresh.clusters().size();
    }
    assertThat(initialised).isGreaterThan(40);
  }

  private BootstrapRefused refusal(String address) {
    return catchThrowableOfType(BootstrapRefused.class, () -> group.step(address));
  }

  private static RandomGenerator random(long seed) {
    return RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
  }
}
