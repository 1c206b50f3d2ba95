package dev.keelson.orchestrator.schema;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A struct with its fields; those of embedded structs are included. Shapes may be recursive. Immutable once built.
 *
 * <p>For a custom resource there is no Go struct: decoded values are kept as they are, and its own schema validates
 * them.
 */
public final class StructShape implements Shape {
  private final String groupVersion;
  private final String type;
  private final boolean atomic;
  private final Origin origin;
  private final List<Field> fields = new ArrayList<>();
  private final List<Field> fieldsView = Collections.unmodifiableList(fields);
  private final List<String> goTypes = new ArrayList<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final List<Member> members = new ArrayList<>();
  private final Map<Integer, Member> membersByNumber = new HashMap<>();

  /** What defines the content of a struct. */
  enum Origin {
    GO,
    /** A schema; other members are dropped. */
    SCHEMA,
    /** A schema that preserves unknown members. */
    OPEN_SCHEMA
  }

  StructShape(String groupVersion, String type, boolean atomic) {
    this(groupVersion, type, atomic, Origin.GO);
  }

  StructShape(String groupVersion, String type, boolean atomic, Origin origin) {
    this.groupVersion = groupVersion;
    this.type = type;
    this.atomic = atomic;
    this.origin = origin;
  }

  public boolean isCustom() {
    return origin != Origin.GO;
  }

  /** Whether unknown members are preserved. */
  public boolean isOpen() {
    return origin == Origin.OPEN_SCHEMA;
  }

  /** Returns the table's name for it: {@code core/v1}, {@code meta/v1}, {@code rbac/v1}. */
  public String groupVersion() {
    return groupVersion;
  }

  /** Go's name: {@code PodSpec}. */
  public String type() {
    return type;
  }

  /** Whether server-side apply owns and replaces it as a whole, unless {@link Field#atomic} says otherwise. */
  public boolean atomic() {
    return atomic;
  }

  public Optional<Field> field(String name) {
    var position = position(name);
    return position < 0 ? Optional.empty() : Optional.of(fields.get(position));
  }

  /** Returns the fields in the order in which Go writes them. */
  public List<Field> fields() {
    return fieldsView;
  }

  /** The index of a field in {@link #fields}; -1 if there is none of this name. */
  public int position(String name) {
    return positions.getOrDefault(name, -1);
  }

  /** How Go prints the type of the field at a position, in errors: {@code int32}, {@code v1.PodSpec}; no pointers. */
  public String goType(int position) {
    return goTypes.get(position);
  }

  /** The parts of the protobuf message, embedded structs among them. */
  public List<Member> members() {
    return Collections.unmodifiableList(members);
  }

  /** Finds a member by its protobuf field number. */
  public Optional<Member> member(int number) {
    return Optional.ofNullable(membersByNumber.get(number));
  }

  /** Called only while the shape is built. */
  void add(Field field, String goType) {
    positions.put(field.name(), fields.size());
    fields.add(field);
    goTypes.add(goType);
  }

  /** Called only while the shape is built. */
  void add(Member member) {
    members.add(member);
    membersByNumber.put(member.number(), member);
  }

  @Override
  public String toString() {
    return groupVersion + "." + type;
  }
}
