package dev.keelson.images.sample;

import static dev.keelson.images.build.RootDirectory.EXECUTABLE_MODE;
import static dev.keelson.images.build.RootDirectory.FILE_MODE;
import static dev.keelson.images.sample.Catalogue.resource;
import static dev.keelson.images.sample.Catalogue.tags;

import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.sample.Catalogue.LayerSpec;
import dev.keelson.images.sample.Catalogue.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stand-ins for the applications of the tutorials: a coin miner, a shop and vish/stress. They are Perl scripts that use
 * only perl-base, which every Debian and Ubuntu system has, so building their images needs no compiler.
 */
final class Applications {
  private static final List<String> LIBRARY = Stream.of("Connection", "Http", "Json", "Program", "Redis", "Server")
      .map(module -> "StandIn/" + module + ".pm").toList();

  /** Prints the files of the modules that the scripts use, including those that Perl loads only on demand. */
  private static final String LIST_MODULES = """
      eval "require $_" for qw(strict warnings Carp Errno Exporter::Heavy POSIX Socket overloading);
      print "$_\\n" for values %INC, @DynaLoader::dl_shared_objects;
      """;

  /**
   * A script and the image that runs it.
   *
   * @param directory the directory of its resources
   * @param port 0 if it serves nothing
   * @param files further resources that it reads
   */
  private record Script(String directory, String name, String tag, int port, List<String> files) {
    Script(String directory, String name, String tag, int port, String... files) {
      this(directory, name, tag, port, List.of(files));
    }

    Stream<String> resources() {
      return Stream.concat(Stream.of(name + ".pl"), files.stream()).map(file -> directory + "/" + file);
    }
  }

  private static final List<Script> COINS = List.of(
      new Script("coins", "rng", "v0.1", 80),
      new Script("coins", "hasher", "v0.1", 80),
      new Script("coins", "worker", "v0.1", 0),
      new Script("coins", "webui", "v0.1", 80, "index.html", "style.css", "graph.js"));

  private static final List<Script> SHOP = List.of(
      new Script("shop", "front-end", "0.3.12", 8079, "index.html", "style.css", "shop.js"),
      new Script("shop", "catalogue", "0.3.5", 80, "products.json"),
      new Script("shop", "carts", "0.4.8", 80),
      new Script("shop", "orders", "0.4.7", 80),
      new Script("shop", "user", "0.4.7", 80),
      new Script("shop", "payment", "0.4.3", 80),
      new Script("shop", "shipping", "0.4.8", 80),
      new Script("shop", "queue-master", "0.3.1", 80));

  private static final Script EXPORTER = new Script("shop", "rabbitmq-exporter", "", 9090);

  private final LayerSpec busybox;
  private final LayerSpec redis;
  private final LayerSpec perl;
  private final LayerSpec perlForLowPorts;
  private final LayerSpec storeScript = new LayerSpec(List.of(),
      () -> new RootDirectory().text("/usr/local/bin/store", EXECUTABLE_MODE, resource("shop/store.sh")));

  Applications(LayerSpec busybox, LayerSpec redis, Supplier<Path> perlProgram) {
    this.busybox = busybox;
    this.redis = redis;
    perl = new LayerSpec(List.of("perl"), () -> interpreter(perlProgram.get()));
    perlForLowPorts = new LayerSpec(List.of("perl"),
        () -> new RootDirectory().programForLowPorts("/usr/bin/perl", perlProgram.get()));
  }

  /** The resources that define these images. */
  static Stream<String> definingResources() {
    var scripts = Stream.of(COINS, SHOP, List.of(EXPORTER)).flatMap(List::stream).flatMap(Script::resources);
    return Stream.of(Stream.of("Applications.class", "stress.pl", "shop/store.sh"), LIBRARY.stream(), scripts)
        .flatMap(resources -> resources);
  }

  List<Sample> samples() {
    var plain = List.of(busybox, perl);
    // The shop's manifest runs its services on port 80 without root. It denies front-end the capability for that, and
    // a program that demands a denied capability cannot be started, so only those services get it.
    var privileged = List.of(busybox, perl, perlForLowPorts);
    var coins = COINS.stream().map(script -> sample("dockercoins", script, plain));
    var shop = SHOP.stream().map(script -> sample("weaveworksdemos", script, script.port() == 80 ? privileged : plain));
    var stress = new LayerSpec(List.of(), () -> new RootDirectory()
        .text("/stress", EXECUTABLE_MODE, resource("stress.pl")));
    var others = Stream.of(
        sample("kbudde", EXPORTER, plain),
        store(tags("weaveworksdemos/catalogue-db", "0.3.0"), "MySQL", 3306),
        store(Stream.concat(tags("weaveworksdemos/user-db", "0.3.0 0.4.0").stream(), tags("mongo", "4.4").stream())
            .toList(), "MongoDB", 27017),
        store(List.of(ImageName.of("rabbitmq:3.6.8"), ImageName.of("rabbitmq:3.6.8-management")), "RabbitMQ", 5672),
        new Sample(tags("vish/stress", ""), List.of(busybox, perl, stress), new ImageSettings().entrypoint("/stress")));
    return Stream.of(coins, shop, others).flatMap(samples -> samples).toList();
  }

  private static Sample sample(String owner, Script script, List<LayerSpec> base) {
    var program = "/usr/local/bin/" + script.name();
    var own = new LayerSpec(List.of(), () -> {
      // The shop's manifest starts the catalogue as /app.
      var root = new RootDirectory().link("/app", program)
          .text(program, EXECUTABLE_MODE, resource(script.directory() + "/" + script.name() + ".pl"));
      for (var file : script.files()) {
        root.text("/usr/share/app/" + file, FILE_MODE, resource(script.directory() + "/" + file));
      }
      return root;
    });
    var settings = new ImageSettings().cmd(script.name());
    return new Sample(tags(owner + "/" + script.name(), script.tag()),
        Stream.concat(base.stream(), Stream.of(own)).toList(),
        script.port() == 0 ? settings : settings.expose(script.port()));
  }

  /** Runs Redis on the port of the database or message broker that the shop's manifest expects. */
  private Sample store(List<ImageName> names, String original, int port) {
    return new Sample(names, List.of(busybox, redis, storeScript),
        new ImageSettings().entrypoint("store", original, Integer.toString(port)).expose(port));
  }

  private static RootDirectory interpreter(Path perl) throws IOException {
    // -T makes Perl ignore PERL5LIB, whose directories it would not search in a container.
    var modules = HostPrograms.run(List.of(perl.toString(), "-T", "-e", LIST_MODULES)).output().lines()
        .filter(line -> line.startsWith("/")).map(Path::of).toList();
    var root = RootDirectory.debian().program("/usr/bin/perl", perl).copyInPlace(modules);
    for (var module : LIBRARY) {
      root.text("/usr/share/stand-in/" + module, FILE_MODE, resource(module));
    }
    return root;
  }
}
