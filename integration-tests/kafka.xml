<?xml version="1.0" encoding="UTF-8"?>
<!-- 'bench peers' downloads Kafka's servers and clients with this file. It is no module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.ftqueue</groupId>
  <artifactId>kafka-for-benchmarks</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <outputDirectory>${project.build.directory}/kafka</outputDirectory>
    <mdep.stripVersion>true</mdep.stripVersion>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>4.2.1</version>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies</defaultGoal>
  </build>
</project>
