<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.keelson</groupId>
    <artifactId>keelson</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>keelson-integration</artifactId>
  <name>Keelson integration tests</name>
  <description>Tests of store, API server, controllers and scheduler together in one process. No module depends on
    them, so the product is assembled while they run.</description>
  <properties>
    <!-- Its tests mostly wait for servers, so they run in parallel processes. -->
    <tests.processes>2</tests.processes>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.keelson</groupId>
      <artifactId>keelson-orchestrator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.keelson</groupId>
      <artifactId>keelson-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.keelson</groupId>
      <artifactId>keelson-base</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.keelson</groupId>
      <artifactId>keelson-seeds</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
