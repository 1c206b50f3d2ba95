package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.function.Predicate;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** One value of {@code --backup-volumes}. */
record VolumeChoice(String text, Predicate<PersistentVolumeClaim> matches) {
  static final class Converter implements ITypeConverter<VolumeChoice> {
    @Override
    public VolumeChoice convert(String text) {
      var value = text.substring(text.indexOf(':') + 1);
      if (text.equals("all")) {
        return new VolumeChoice(text, _ -> true);
      }
      if (text.startsWith("namespace:") && Names.labelErrors(value).isEmpty()) {
        return new VolumeChoice(text, claim -> claim.metadata().namespace().equals(value));
      }
      if (text.startsWith("class:") && Names.subdomainErrors(value).isEmpty()) {
        return new VolumeChoice(text, claim -> VolumeClaims.storageClass(claim).equals(value));
      }
      if (text.startsWith("label:") && !value.isBlank()) {
        try {
          var selector = LabelSelector.parse(value);
          return new VolumeChoice(text, claim -> selector.matches(claim.metadata().labels()));
        } catch (Refusal _) {
          throw new TypeConversionException("give a label selector, such as label:app=db,tier!=test");
        }
      }
      throw new TypeConversionException("give all, namespace:NAME, class:NAME or label:SELECTOR, one in each value");
    }
  }

  @Override
  public String toString() {
    return text;
  }
}
