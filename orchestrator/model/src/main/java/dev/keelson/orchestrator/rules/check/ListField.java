package dev.keelson.orchestrator.rules.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cursor of a list. An absent list has no items. */
public final class ListField<F extends FieldValue> extends FieldValue implements Iterable<F> {
  private final BiFunction<FieldValue, Object, F> item;

  /** @param item the constructor of the items' cursor */
  public ListField(FieldValue parent, String name, BiFunction<FieldValue, Object, F> item) {
    super(parent, name);
    this.item = item;
  }

  private ListField(JsonNode node, FieldValue place, BiFunction<FieldValue, Object, F> item) {
    super(node, place);
    this.item = item;
  }

  @Override
  public F at(int index) {
    return item.apply(this, index);
  }

  @Override
  public ListField<F> in(FieldValue struct) {
    return new ListField<>(struct, fieldName(), item);
  }

  @Override
  public ListField<F> with(JsonNode value) {
    return new ListField<>(value, this, item);
  }

  @Override
  public ListField<F> shownAs(FieldValue place) {
    return new ListField<>(node(), place, item);
  }

  /** Views the list with items of another type that has the same fields: {@code as(ContainerField::new)}. */
  public <G extends FieldValue> ListField<G> as(BiFunction<FieldValue, Object, G> otherItem) {
    return new ListField<>(node(), this, otherItem);
  }

  public Stream<F> stream() {
    return length() == 0 ? Stream.empty() : IntStream.range(0, length()).mapToObj(this::at);
  }

  @Override
  public Iterator<F> iterator() {
    return length() == 0 ? Collections.emptyIterator() : new Items();
  }

  private int length() {
    return node().isArray() ? size() : 0;
  }

  private final class Items implements Iterator<F> {
    private int next;

    @Override
    public boolean hasNext() {
      return next < size();
    }

    @Override
    public F next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return at(next++);
    }
  }
}
