package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.view.View;
import java.util.stream.Stream;

/** One field of one struct, for code that treats many fields alike. */
record Field(View owner, String name) {
  static Stream<Field> of(View owner, String... names) {
    return Stream.of(names).map(name -> new Field(owner, name));
  }

  static Stream<Field> ofEach(Stream<? extends View> owners, String... names) {
    return owners.flatMap(owner -> of(owner, names));
  }

  boolean isPresent() {
    return owner.json().has(name);
  }

  void remove() {
    owner.tree().remove(name);
  }
}
