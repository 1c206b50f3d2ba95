package dev.keelson.images.build;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Product;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.util.List;

/** Builds an image from layers and the settings of a Dockerfile. Not thread-safe. */
public final class ImageSettings {
  /** The conventional creation time of reproducible images. */
  private static final String CREATED = "1970-01-01T00:00:00Z";

  private final ObjectNode settings = Json.object();
  private String architecture = Product.architecture();

  public ImageSettings() {
    env("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  }

  public ImageSettings platform(Target target) {
    architecture = target.architecture();
    return this;
  }

  public ImageSettings env(String assignment) {
    return append("Env", assignment);
  }

  public ImageSettings entrypoint(String... words) {
    return append("Entrypoint", words);
  }

  public ImageSettings cmd(String... words) {
    return append("Cmd", words);
  }

  public ImageSettings user(String user) {
    settings.put("User", user);
    return this;
  }

  public ImageSettings workdir(String directory) {
    settings.put("WorkingDir", directory);
    return this;
  }

  public ImageSettings stopSignal(String signal) {
    settings.put("StopSignal", signal);
    return this;
  }

  public ImageSettings expose(int port) {
    settings.withObjectProperty("ExposedPorts").putObject(port + "/tcp");
    return this;
  }

  public ImageSettings label(String key, String value) {
    settings.withObjectProperty("Labels").put(key, value);
    return this;
  }

  private ImageSettings append(String field, String... words) {
    List.of(words).forEach(settings.withArrayProperty(field)::add);
    return this;
  }

  public Image build(List<Layer> layers, ScratchDirectory scratch) throws IOException {
    var config = Json.object().put("architecture", architecture).put("os", "linux");
    config.set("config", settings);
    var diffIds = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
    layers.forEach(layer -> diffIds.add(layer.diffId()));
    var history = config.putArray("history"); // "docker image history" lists these entries, not the layers
    for (int i = 1; i <= layers.size(); i++) {
      history.addObject().put("created", CREATED).put("created_by", "keelson: layer " + i + " of " + layers.size());
    }
    return Image.of(scratch.write(Blob.CONFIG, Json.bytes(config)), layers.stream().map(Layer::blob).toList(), scratch);
  }
}
