package dev.keelson.tidy;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line that reads or writes a field of a JSON tree, and names it by a literal or a constant. The compiled class gives
 * the type of the receiver, which distinguishes a tree from a map. The source gives the form of the argument.
 */
record StringLookup(Path file, int line) {
  /** Methods of trees whose first parameter is a string, unless it is a value; and those of validation's cursors. */
  private static final Pattern TAKES_FIELD_NAME = Pattern.compile(
      "(com/fasterxml/jackson/databind/(JsonNode|node/\\w+Node)#(?!add|asText|textNode)\\w+"
          + "|dev/keelson/orchestrator/rules/(check|fields)/.*#at)"
          + "\\(\\[?L(java/lang/String|com/fasterxml/jackson/core/JsonPointer);");
  private static final String LITERAL_OR_CONSTANT = "(\"|(\\w+\\.)*[A-Z][A-Z0-9_]*\\s*[,)+])";

  /** The lookups of a source file whose classes are on the class path. */
  static Stream<StringLookup> in(Path file) {
    var lines = Sources.lines(file);
    var outer = compiled(internalName(file));
    var nested = outer.findAttribute(Attributes.nestMembers()).stream()
        .flatMap(nest -> nest.nestMembers().stream())
        .map(member -> compiled(member.asInternalName()));
    return Stream.concat(Stream.of(outer), nested)
        .flatMap(type -> type.methods().stream())
        .flatMap(method -> method.code().stream())
        .flatMap(code -> inMethod(code, file, lines).stream())
        .distinct()
        .sorted(Comparator.comparingInt(StringLookup::line));
  }

  String className() {
    return internalName(file).replace('/', '.');
  }

  private static List<StringLookup> inMethod(CodeModel code, Path file, List<String> lines) {
    var found = new ArrayList<StringLookup>();
    var line = 1;
    for (var element : code) {
      if (element instanceof LineNumber number) {
        line = number.line();
      } else if (element instanceof InvokeInstruction call && takesFieldName(call)
          && hasFixedArgument(call.name().stringValue(), lines.get(line - 1))) {
        found.add(new StringLookup(file, line));
      }
    }
    return found;
  }

  private static boolean takesFieldName(InvokeInstruction call) {
    var target = call.owner().asInternalName() + "#" + call.name().stringValue() + call.type().stringValue();
    return call.opcode() == Opcode.INVOKEVIRTUAL && TAKES_FIELD_NAME.matcher(target).lookingAt();
  }

  private static boolean hasFixedArgument(String method, String source) {
    return Pattern.compile("\\b" + method + "\\(" + LITERAL_OR_CONSTANT).matcher(source).find();
  }

  private static String internalName(Path file) {
    var path = file.toString();
    return path.substring(path.lastIndexOf("/java/") + "/java/".length(), path.lastIndexOf('.'));
  }

  private static ClassModel compiled(String name) {
    try (var bytes = requireNonNull(
        StringLookup.class.getResourceAsStream("/" + name + ".class"), name + " is not on the class path")) {
      return ClassFile.of().parse(bytes.readAllBytes());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(name, unreadable);
    }
  }
}
