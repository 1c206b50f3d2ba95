package dev.keelson.orchestrator.endpoint.output;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.status.Refusal;
import org.junit.jupiter.api.Test;

final class ListBudgetTest {
  @Test
  void a_list_above_a_tenth_of_the_heap_is_refused_with_the_remedy() {
    var budget = new ListBudget(100 << 20);
    budget.spend(6 << 20);
    budget.spend(4 << 20);
    var message = String.valueOf(assertThrows(Refusal.class, () -> budget.spend(1)).getMessage());
    assertTrue(message.contains("more than 10 MiB") && message.contains("parameter limit"), message);
  }
}
