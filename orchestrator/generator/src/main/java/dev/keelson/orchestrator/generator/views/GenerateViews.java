package dev.keelson.orchestrator.generator.views;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Generates the views, and the cursors for validation, as a step of the model's build. Runs on the main thread. */
public final class GenerateViews {
  private GenerateViews() {}

  public static void main(String[] args) throws IOException {
    if (args.length < 3) {
      throw new IllegalArgumentException("usage: GenerateViews OUTPUT-DIRECTORY ENUMERATIONS SCHEMA...");
    }
    var schema = new ArrayList<String>();
    for (int i = 2; i < args.length; i++) {
      schema.addAll(Files.readAllLines(Path.of(args[i])));
    }
    var types = new Types(schema, Files.readAllLines(Path.of(args[1])));
    // Only the kinds of the first table are validated, and only their groups and plurals follow from their names.
    var builtIn = new Types(Files.readAllLines(Path.of(args[2])), List.of()).structsInObjects();
    var sources = new SourceTree(Path.of(args[0]));
    for (var struct : types.structs()) {
      sources.write(struct.javaPackage(), struct.name(), ViewSource.of(types, struct, builtIn.contains(struct)));
    }
    for (var enumeration : types.enumerations().entrySet()) {
      var type = enumeration.getKey();
      sources.write(type.javaPackage(), type.name(), EnumSource.of(type, enumeration.getValue()));
    }
    for (var struct : builtIn) {
      sources.write(CursorSource.javaPackage(struct), CursorSource.name(struct), CursorSource.of(types, struct));
    }
    sources.deleteStale();
  }
}
