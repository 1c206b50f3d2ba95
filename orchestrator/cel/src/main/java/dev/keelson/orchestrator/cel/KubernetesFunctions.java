package dev.keelson.orchestrator.cel;

/** The functions that Kubernetes adds to CEL (apiserver's cel/library). */
final class KubernetesFunctions {
  private KubernetesFunctions() {}

  static Functions all() {
    var functions = new Functions();
    ListFunctions.add(functions);
    TextFunctions.add(functions);
    Printing.add(functions);
    QuantityFunctions.add(functions);
    UrlFunctions.add(functions);
    AddressFunctions.add(functions);
    FormatFunctions.add(functions);
    AuthorityFunctions.add(functions);
    return functions;
  }
}
