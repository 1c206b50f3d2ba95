<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.keelson</groupId>
    <artifactId>keelson</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>keelson-picocli</artifactId>
  <name>Keelson picocli</name>
  <description>Picocli's sources, recompiled for our Java release: AOT caches reject the Java 5 class files of its
    published jar, and startup dominates the run time of a command.</description>
  <properties>
    <picocli.sources>${project.build.directory}/generated-sources/picocli</picocli.sources>
  </properties>
  <build>
    <sourceDirectory>${picocli.sources}</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>info.picocli</groupId>
                  <artifactId>picocli</artifactId>
                  <version>${picocli.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
              </artifactItems>
              <includes>picocli/*.java</includes>
              <outputDirectory>${picocli.sources}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Third-party code, so Error Prone and NullAway are off. -->
          <compilerArgs combine.self="override"/>
          <annotationProcessorPaths combine.self="override"/>
          <proc>none</proc>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
