<?xml version="1.0" encoding="UTF-8"?>
<extensions>
  <!-- For ./dev test: of the modules that can be built, it takes first those for which most others wait. -->
  <extension>
    <groupId>io.takari.maven</groupId>
    <artifactId>takari-smart-builder</artifactId>
    <version>1.2.0</version>
  </extension>
</extensions>
